/** Has the action `Step(i)` on x, and the invariant `Inv`. The variable n is the last step. */
export function growingModel(init: string, action: string, invariant: string): string {
  return String.raw`INSTANCE Bags
Ext == INSTANCE FiniteSetsExt
VARIABLES x, n
Range(f) == {f[k] : k \in DOMAIN f}
Max(S) == CHOOSE a \in S : \A b \in S : b <= a
IsSorted(s) == \A k \in 1..(Len(s) - 1) : s[k] <= s[k + 1]
Init == n = 0 /\ x = ${init}
Step(i) == n' = i /\ ${action}
Next == \E i \in Nat : Step(i)
Inv == ${invariant}`;
}

const send = String.raw`x' = x \cup {[acc |-> i % 3, bal |-> i]}`;

/** On each line, the arguments of `growingModel` for which a step needs no scan. */
export const cases = String.raw`{} ; i \notin x /\ x' = (x \cup {i, -i}) \ {1 - i} ; x \subseteq Int /\ Cardinality(x) <= n + 1
{} ; x' = x \cup {i} /\ x \subseteq x' ; x \subseteq 1..n /\ \A k \in x : k <= n
<<{}, {}>> ; x' = [x EXCEPT ![1 + (i % 2)] = @ \cup {i}] ; x[1] \cap x[2] = {} /\ n \in x[1] \cup x[2]
<<>> ; x' = Tail(x \o <<i, i>>) ; x \in Seq(0..n) /\ Head(x) > 0 /\ n \in DOMAIN x
<<>> ; i \notin Range(x) /\ x' = SubSeq(x \o <<i, 0>>, 1, i) ; IsSorted(x)
<<<<>>, <<>>>> ; x' = <<Append(x[1], i), Append(x[2], 2 * i)>> ; \A r \in 1..2 : IsSorted(x[r])
<<<<>>, <<>>>> ; x' = <<x[1] \o <<0, 0>>, Append(x[2], 0)>> ; \A a, b \in 1..2, k \in 1..n : x[a][k] = x[b][k]
<<>> ; x' = x @@ (ToString(i) :> i) ; x \in [DOMAIN x -> Nat] /\ \A k \in DOMAIN x : x[k] \in 1..n
<<>> ; x' = [k \in DOMAIN x \cup {-i} |-> IF k = -i THEN i ELSE x[k]] ; \A k \in DOMAIN x : x[k] = -k
[k \in 1..2000 |-> 0] ; x' = [k \in DOMAIN x \ {2 * i} |-> x[k]] ; \E k \in DOMAIN x : x[k] = 0
[k \in 1..2000 |-> 0] ; x' = [x EXCEPT ![i] = 1] /\ \A k \in 1..2000 : x'[k] >= x[k] ; Cardinality({k \in 1..2000 : x[k] = 1}) = n
{} ; ${send} /\ ~\E m \in x : m.acc = i % 3 /\ m.bal = i ; x \subseteq [acc : 0..2, bal : 1..n]
{} ; ${send} /\ \A m \in x : m.acc = 7 \/ m.bal # i ; (CHOOSE m \in x : m.bal = n).acc = n % 3
{0} ; i > Max(x) /\ x' = x \cup {i} ; Max(x) = n
{0} ; i > Ext!Max(x) /\ x' = x \cup {i, -i} ; Ext!Min(x) = -n
<<>> ; x' = (x (+) SetToBag({[id |-> i]})) (-) SetToBag({[id |-> i - 300]}) ; IsABag(x) /\ BagIn([id |-> n], x)
<<>> ; x' = ((i :> 2) (+) x) (-) ((i \div 2) :> 1) ; CopiesIn(n, x) > 0
{} ; ${send} ; \A a, b \in x : a.bal = b.bal => a = b
{} ; ${send} ; \A a, b \in x : a # b => a.bal # b.bal
{} ; ${send} ; \A a \in x : \E b \in x : b.bal = (a.bal + 1) \div 2
{} ; ${send} ; (CHOOSE a \in x : \A b \in x : b.bal <= a.bal).bal = n
<<>> ; x' = x @@ (ToString(i) :> i) ; \A a, b \in DOMAIN x : x[a] = x[b] => a = b
{} ; ${send} ; \A a \in x : \A b \in x \ {a} : a.bal # b.bal
{} ; ${send} ; LET Unique(S, K(_)) == \A a, b \in S : K(a) = K(b) => a = b IN Unique(x, LAMBDA m : m.bal)
{} ; ${send} ; LET Unique(S, f) == \A a, b \in S : a[f] = b[f] => a = b IN Unique(x, "bal")
{[acc |-> 0, bal |-> 0]} ; \E m \in x : m.bal >= n /\ ${send} ; \A a \in 0..2 : Cardinality({m \in x : m.acc = a}) <= n`;
