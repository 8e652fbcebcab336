package io.gossip.cli.sim;

import io.gossip.cli.common.Numbers;
import io.gossip.cli.common.TextRows;
import io.gossip.sim.experiment.Report;
import io.gossip.sim.experiment.Row;
import io.gossip.sim.experiment.Table;
import java.util.Locale;

/** The tables of an experiment for people. */
final class ExperimentText {
  private ExperimentText() {}

  static String of(Report report) {
    StringBuilder text = new StringBuilder();
    for (Table table : report.tables()) {
      text.append(table.title()).append(System.lineSeparator());
      text.append("(").append(table.source()).append(")").append(System.lineSeparator());
      text.append(rows(table).text()).append(System.lineSeparator().repeat(2));
    }
    return text.append("settings ").append(report.settings()).toString();
  }

  private static TextRows rows(Table table) {
    TextRows rows = new TextRows().add("", "paper", "measured", "", "ratio");
    for (Row row : table.rows()) {
      rows.add(
          row.what(),
          row.paper() == null ? "-" : significant(row.paper()),
          significant(row.ours()),
          row.interval() > 0 ? "± " + significant(row.interval()) : "",
          row.ratio() == null ? "-" : Numbers.digits(row.ratio(), 3));
    }
    return rows;
  }

  /** With four digits that count, such as {@code 0.001235} or {@code 12,346}. */
  private static String significant(double number) {
    if (number == 0) {
      return "0";
    }
    int before = (int) Math.floor(Math.log10(Math.abs(number))) + 1;
    boolean whole = number == Math.rint(number) && before < 10;
    return before < -3
        ? String.format(Locale.ROOT, "%.2e", number)
        : Numbers.digits(number, whole ? 0 : Math.max(0, Math.min(6, 4 - before)));
  }
}
