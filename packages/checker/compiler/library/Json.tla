---- MODULE Json ----
ToJson(v) == CHOOSE text \in STRING : TRUE

ToJsonArray(v) == ToJson(v)

ToJsonObject(v) == CHOOSE text \in STRING : TRUE

JsonSerialize(file, v) == TRUE

JsonDeserialize(file) == CHOOSE v \in {} : TRUE

\* One line for each element of a sequence.
ndJsonSerialize(file, s) == TRUE

ndJsonDeserialize(file) == CHOOSE s \in {} : TRUE
====
