# Prints the summary of deploy/test.sh and decides its exit code.
# Input: lines of "outcome<TAB>name<TAB>detail". Each stage starts with "stage<TAB>log<TAB>command",
# and its tests with "command<TAB>Maven command<TAB>property that selects a test".
# Variables: install (true or false), seconds, seed.
BEGIN { FS = "\t"; MAX_FLAKY = 3; SLOWEST = 10; WIDTH = 100 }

function fail(problem) { problems = problems "  " problem "\n" }

function explain(test, cause,    named, selector) {
  # OutcomeLog omits the common prefix. Without it, PagesIT would also select web.PagesIT.
  selector = (test ~ /^(examples|io)\./ ? "" : "io.gossip.") test
  # "seed 127.0.0.1" is an address.
  if (match(cause " ", /[Ss]eed [0-9]+[^.0-9]/)) named = substr(cause, RSTART + 5, RLENGTH - 6)
  return sprintf("%s\n    %s\n    seed: %s\n    log: %s\n    run alone: %s%s '-D%s=%s'", test, cause,
    (named == "" ? seed " (the first of the run)" : named), stageLog,
    command, (named == "" ? "" : " -Dseed=" named), property, selector)
}

$1 == "stage" { stageLog = $2; stageCommand = $3 }
$1 == "command" { command = $2; property = $3 }
$1 == "passed" || $1 == "FAILED" { stages = stages sprintf("  %s %7s  %s\n", $1, $3, $2) }
$1 == "FAILED" { fail("stage failed: " $2 "\n    log: " stageLog "\n    run again: " stageCommand) }
$1 == "failure" { failed[++failureCount] = explain($2, $3) }
$1 == "flaky" { flaky++; recovered[explain($2, $3)]++; retried = retried "  " explain($2, $3) "\n" }

$1 == "time" { time[$2] += $3 }

$1 == "skipped" {
  single = split($2, name, "#") > 1 # a test, not a whole class or stage
  suite = name[1]
  if (!($3 in size)) reasons[++reasonCount] = $3
  if (!(($3, suite) in tests)) {
    suites[$3, ++size[$3]] = suite
    if ($3 ~ /^$|^Assumption failed$|assumption is not (true|false)|is @Disabled|^got: /)
      fail(suite " was skipped without a reason")
    else if (install == "true" && $3 ~ /not installed/)
      fail(suite " was skipped despite --install: " $3)
  }
  tests[$3, suite] += single
}

END {
  printf "\nStages:\n%s", stages
  for (rank = 1; rank <= SLOWEST; rank++) {
    slowest = ""
    for (class in time) if (slowest == "" || time[class] > time[slowest]) slowest = class
    if (slowest == "") break
    printf "%s  %5d s  %s\n", (rank == 1 ? "\nSlowest classes:\n" : ""), time[slowest], slowest
    delete time[slowest]
  }
  if (reasonCount) print "\nSkipped (a number counts tests; no number means the whole class):"
  for (r = 1; r <= reasonCount; r++) {
    reason = reasons[r]
    print "  " reason
    line = "   "
    for (s = 1; s <= size[reason]; s++) {
      suite = suites[reason, s]
      item = " " suite (tests[reason, suite] ? " (" tests[reason, suite] ")" : "")
      if (s > 1 && length(line item) > WIDTH) { print line; line = "   " }
      line = line item (s < size[reason] ? "," : "")
    }
    print line
  }
  if (flaky) printf "\nFLAKY (failed, then passed on retry):\n%s", retried
  for (f = 1; f <= failureCount; f++) if (recovered[failed[f]]-- <= 0) fail("test failed: " failed[f])
  if (flaky > MAX_FLAKY) fail(flaky " tests needed a retry; the limit is " MAX_FLAKY)
  printf "\n%s in %d min %d s; flaky tests: %d\n%s",
    (problems ? "FAILED" : "PASSED"), seconds / 60, seconds % 60, flaky, problems
  exit problems != ""
}
