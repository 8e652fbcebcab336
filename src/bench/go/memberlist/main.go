// Runs memberlist members for the Java benchmark driver (MemberlistHost).
//
// Without flags, it reads one request per line until its input ends:
//
//	ID start NAME [SEED] | ID update NAME TEXT | ID broadcast NAME HEX | ID sent NAME | ID heap
//
// It answers with "done ID RESULT" or "failed ID REASON", and reports what members see as
// "NAME sees WHAT...". With --name and --join, it runs one member, like "bench.sh bench child".
package main

import (
	"bufio"
	"encoding/hex"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"runtime"
	"strings"
	"sync"
)

var members sync.Map

func main() {
	name := flag.String("name", "", "run a single member with this name")
	seed := flag.String("join", "", "the address that the single member joins")
	flag.Parse()
	if *name != "" {
		m, err := start(*name, *seed, "")
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println("peer", *name, "listens on", m.address())
		io.Copy(io.Discard, os.Stdin)
		return
	}
	for requests := bufio.NewScanner(os.Stdin); requests.Scan(); {
		words := strings.Split(requests.Text(), " ")
		go func() {
			if result, err := serve(words[1], words[2:]); err != nil {
				fmt.Printf("failed %s %q\n", words[0], err)
			} else {
				fmt.Println("done", words[0], result)
			}
		}()
	}
}

func serve(request string, args []string) (string, error) {
	switch request {
	case "heap":
		var stats runtime.MemStats
		runtime.GC()
		runtime.GC() // the second collection empties the pools
		runtime.ReadMemStats(&stats)
		return fmt.Sprint(stats.HeapAlloc), nil
	case "start":
		m, err := start(args[0], strings.Join(args[1:], ""), args[0]+" ")
		if err != nil {
			return "", err
		}
		members.Store(args[0], m)
		return m.address(), nil
	}
	found, ok := members.Load(args[0])
	if !ok {
		return "", fmt.Errorf("unknown member %s", args[0])
	}
	m := found.(*member)
	switch request {
	case "update":
		m.update([]byte(args[1]))
		return "", nil
	case "broadcast":
		payload, err := hex.DecodeString(args[1])
		if err == nil {
			m.relay(payload)
		}
		return "", err
	case "sent":
		return m.transport.sent(), nil
	}
	return "", fmt.Errorf("unknown request %s", request)
}
