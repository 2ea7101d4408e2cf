---- MODULE Option ----
\* Apalache's optional values.
EXTENDS Apalache, Variants

Some(value) == Variant("Some", value)

None == Variant("None", UNIT)

IsSome(option) == "Some" \in DOMAIN option

IsNone(option) == "None" \in DOMAIN option

OptionCase(option, IfSome(_), IfNone(_)) == IF IsSome(option) THEN IfSome(option.Some) ELSE IfNone(UNIT)

OptionMap(F(_), option) == IF IsSome(option) THEN Some(F(option.Some)) ELSE None

OptionFlatMap(F(_), option) == IF IsSome(option) THEN F(option.Some) ELSE None

OptionGetOrElse(option, default) == VariantGetOrElse("Some", option, default)

OptionToSeq(option) == IF IsSome(option) THEN <<option.Some>> ELSE <<>>

OptionToSet(option) == VariantFilter("Some", {option})

\* Apalache tries every element. Like Guess, this takes one.
OptionGuess(S) == IF S = {} THEN None ELSE Some(Guess(S))

OptionFunApp(f, option) == IF IsSome(option) THEN Some(f[option.Some]) ELSE None

\* Extends f to the arguments in `undefined`, where it is None.
OptionPartialFun(f, undefined) ==
  [argument \in undefined \cup DOMAIN f |-> IF argument \notin undefined THEN Some(f[argument]) ELSE None]
====
