---- MODULE CSV ----
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences
LOCAL INSTANCE SequencesExt

\* Adds a line to a file: the template, with the values in the place of `%1$s`, `%2$s` and so on.
CSVWrite(template, values, file) == TRUE

\* A record of strings for each line; none if there is no such file.
CSVRead(columns, delimiter, file) == <<>>

CSVRecords(file) == Len(CSVRead(<<>>, ",", file))

\* Adds a line with the values of a record, and before it one with the names of its fields if `headers` says so.
CSVWriteRecord(record, delimiter, headers, file) ==
  LET names == SetToSeq(DOMAIN record)
      Line(texts) == FoldLeft(LAMBDA line, text : line \o delimiter \o text, Head(texts), Tail(texts))
  IN /\ headers => CSVWrite(Line(names), <<>>, file)
     /\ CSVWrite(Line([i \in 1..Len(names) |-> "%s"]), [i \in 1..Len(names) |-> record[names[i]]], file)
====
