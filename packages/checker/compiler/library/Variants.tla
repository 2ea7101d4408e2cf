---- MODULE Variants ----
\* Apalache's tagged unions. A variant is a record with one field, whose name is its tag.

\* The value of a variant that carries none.
UNIT == "U_OF_UNIT"

Variant(tag, value) == [field \in {tag} |-> value]

VariantTag(variant) == CHOOSE field \in DOMAIN variant : TRUE

\* An error if the variant has another tag.
VariantGetUnsafe(tag, variant) == variant[tag]

VariantGetOrElse(tag, variant, default) == IF VariantTag(variant) = tag THEN variant[tag] ELSE default

\* The values of the variants in S that have this tag.
VariantFilter(tag, S) == {tagged[tag] : tagged \in {variant \in S : VariantTag(variant) = tag}}
====
