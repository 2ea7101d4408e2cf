---- MODULE TLCExt ----
LOCAL INSTANCE Naturals
LOCAL INSTANCE TLC

\* a = b. Prints both if they differ.
AssertEq(a, b) == a = b \/ (PrintT("Assertion failed") /\ PrintT(a) /\ PrintT(b) /\ FALSE)

AssertError(message, expression) == CHOOSE isSo \in BOOLEAN : TRUE

TLCGetOrDefault(i, default) == TLCGet(i)

\* Returns the register's old value, and sets it to Op(old, v).
TLCGetAndSet(i, Op(_, _), v, default) ==
  CHOOSE before \in {TLCGetOrDefault(i, default)} : TLCSet(i, Op(before, v))

TLCModelValue(name) == CHOOSE v \in {} : TRUE

TLCNoOp(v) == v

TLCCache(v, closure) == v

TLCDefer(expression) == TRUE

\* TLC prompts the user for each step in which the condition is false. Here every step is taken without a prompt.
PickSuccessor(condition) == TRUE

TLCFP(v) == CHOOSE n \in Nat : TRUE

TLCEvalDefinition(name) == CHOOSE v \in {} : TRUE

Trace == CHOOSE states \in {} : TRUE

CounterExample == CHOOSE found \in {} : TRUE

ToTrace(found) == CHOOSE states \in {} : TRUE
====
