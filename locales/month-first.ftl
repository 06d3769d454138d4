### English dates where the month comes first. The window uses them in place of those in `en/time.ftl`, and reports do too.

day-long = { $weekday }, { $month } { $day }
day-short = { $weekday }, { $month } { $day }
day-month = { $month } { $day }
days-of = { $month } { $first }–{ $last }
with-year = { $day }, { $year }
