import { parseConfig } from '@synod/tla';
import { expect, test } from 'vitest';
import { loadModules } from '../resolve/load-modules.js';
import { isPureLiveness } from './liveness.js';
import { lower } from './model.js';

async function isLiveness(formula: string): Promise<boolean> {
  const text = String.raw`---- MODULE M ----
EXTENDS Integers
VARIABLES x, s
Init == x = 0 /\ s = {1}
Next == x' = x + 1 /\ s' = s
Spec == Init /\ [][Next]_<<x, s>>
Reaches(P) == <>P
Never(P) == ~<>P
IsEnabled == FALSE
Goal(n) == IsEnabled /\ x = n
Property == ${formula}
====`;
  const modules = await loadModules('M', async () => text);
  const { properties, lowering } = lower(modules, 'M', parseConfig('SPECIFICATION Spec PROPERTY Property'));
  return properties.every(
    ({ initial, always, steps, temporal }) =>
      initial.length + always.length + steps.length === 0 &&
      temporal.every((part) => isPureLiveness(part, lowering)),
  );
}

test.for(
  String.raw`<>(x = 1)
[]<>(x = 1)
<>[](x = 1)
x = 0 ~> x = 1
x = 0 ~> [](x = 1)
Goal(0) ~> Goal(1)
x = 0 ~> Goal(1) \/ x = 2
[](x = 0 => <>(x = 1))
[](x = 0 \/ <>(x = 1))
[]<><<Next>>_x
<>[][Next]_x
WF_x(Next) /\ SF_x(Next)
x = 0 => <>(x = 1) /\ []<>(x = 2)
[]<>(x = 0) => []<>(x = 1)
Spec => Reaches(x = 1)
<>[](x = 0) \/ <>[](x = 1)
~[](x = 0)
~<>[](x = 0)
~Never(x = 1)
\A n \in {1, 2} : \E m \in 1..n : x = n ~> x = m
\A n \in s : <>(x = n)
IF x = 0 THEN <>(x = 1) ELSE TRUE
x = 0 => LET Done == x = 1 IN Reaches(Done)`.split('\n'),
)('%s is pure liveness', async (formula) => {
  expect(await isLiveness(formula)).toBe(true);
});

test.for(
  String.raw`x = 0 => [](x < 2) /\ <>(x = 3)
[](x < 2 /\ <>(x = 3))
[](x = 1 => [](x = 1))
\E n \in {1, 2} : [](x < n) /\ <>(x = 3)
[](\E n \in s : <>(x = n))
~\A n \in s : [](x = n)
Spec => [](x < 2)
Spec => x = 1
~Spec \/ [](x < 2)
~Spec \/ x = 1
~(Spec /\ <>(x = 2))
~(x = 0 => [](x = 0))
~(<>(x = 1) \/ [](x = 0))
Never(x = 2)
x = 2 ~> FALSE
x = 2 ~> Goal(x)
x = 2 ~> x # x
x = 2 ~> x \in {}
[](x = 2 => <><<FALSE>>_x)
[](x = 2 => ~[](IsEnabled => x = 1))
[](x = 2 => \E n \in {} : <>(x = n))
<>(FALSE /\ [](x = 1))
\A n \in {1, 2} : x = n ~> n = 1
<>(x = 2) => x = 1
WF_x(Next) => [](x < 2)
<>(x = 2) <=> FALSE
IF x = 0 THEN <>(x = 1) ELSE FALSE
IF <>(x = 1) THEN [](x = 0) ELSE <>(x = 2)`.split('\n'),
)('%s is not known to be pure liveness', async (formula) => {
  expect(await isLiveness(formula)).toBe(false);
});
