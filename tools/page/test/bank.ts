/** Two clients can overdraw the account. */
export const bank = {
  'Bank.tla': String.raw`---- MODULE Bank ----
EXTENDS Integers, Sequences
CONSTANT Client
VARIABLES balance, seen, pc, log
vars == <<balance, seen, pc, log>>
Init == balance = 1 /\ seen = [c \in Client |-> 0] /\ pc = [c \in Client |-> "idle"] /\ log = <<>>
Read(c) == pc[c] = "idle" /\ seen' = [seen EXCEPT ![c] = balance] /\ pc' = [pc EXCEPT ![c] = "read"] /\ UNCHANGED <<balance, log>>
Take(c) == /\ pc[c] = "read"
           /\ seen[c] > 0
           /\ balance' = balance - 1
           /\ log' = Append(log, [who |-> c, amount |-> 1])
           /\ pc' = [pc EXCEPT ![c] = "done"]
           /\ UNCHANGED seen
Next == \E c \in Client : Read(c) \/ Take(c)
Spec == Init /\ [][Next]_vars
Solvent == balance >= 0
====
`,
  'Bank.cfg': `CONSTANT Client = {"ann", "bob"}
SPECIFICATION Spec
INVARIANT Solvent
CHECK_DEADLOCK FALSE
`,
};

/** Bob takes money although he has read an empty account. */
export const bankTrace = {
  'bad.ndjson': `{"trace":1,"spec":"Bank"}
{"action":"Read","params":["ann"],"process":"ann"}
{"action":"Take","params":["ann"],"process":"ann","state":{"balance":0}}
{"action":"Read","params":["bob"],"process":"bob"}
{"action":"Take","params":["bob"],"process":"bob"}
`,
};
