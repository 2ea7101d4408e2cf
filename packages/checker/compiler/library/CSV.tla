---- MODULE CSV ----
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences
LOCAL INSTANCE SequencesExt

\* Appends a line to a file: the template, with the values substituted for `%1$s`, `%2$s` and so on.
CSVWrite(template, values, file) == TRUE

\* One record of strings for each line. Empty if the file does not exist.
CSVRead(columns, delimiter, file) == <<>>

CSVRecords(file) == Len(CSVRead(<<>>, ",", file))

\* Appends a line with the values of a record, preceded by a line with its field names if `headers` is TRUE.
CSVWriteRecord(record, delimiter, headers, file) ==
  LET names == SetToSeq(DOMAIN record)
      Line(texts) == FoldLeft(LAMBDA line, text : line \o delimiter \o text, Head(texts), Tail(texts))
  IN /\ headers => CSVWrite(Line(names), <<>>, file)
     /\ CSVWrite(Line([i \in 1..Len(names) |-> "%s"]), [i \in 1..Len(names) |-> record[names[i]]], file)
====
