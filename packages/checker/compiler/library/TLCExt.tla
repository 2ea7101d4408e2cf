---- MODULE TLCExt ----
LOCAL INSTANCE Naturals
LOCAL INSTANCE TLC

\* a = b, and both are printed if they are not.
AssertEq(a, b) == a = b \/ (PrintT("Assertion failed") /\ PrintT(a) /\ PrintT(b) /\ FALSE)

AssertError(message, expression) == CHOOSE isSo \in BOOLEAN : TRUE

TLCGetOrDefault(i, default) == TLCGet(i)

\* What the register had, which has Op(that, v) from now on.
TLCGetAndSet(i, Op(_, _), v, default) ==
  CHOOSE before \in {TLCGetOrDefault(i, default)} : TLCSet(i, Op(before, v))

TLCModelValue(name) == CHOOSE v \in {} : TRUE

TLCNoOp(v) == v

TLCCache(v, closure) == v

TLCDefer(expression) == TRUE

\* TLC asks the user about each step for which the condition is false. Here nobody is asked, and each step is taken.
PickSuccessor(condition) == TRUE

TLCFP(v) == CHOOSE n \in Nat : TRUE

TLCEvalDefinition(name) == CHOOSE v \in {} : TRUE

Trace == CHOOSE states \in {} : TRUE

CounterExample == CHOOSE found \in {} : TRUE

ToTrace(found) == CHOOSE states \in {} : TRUE
====
