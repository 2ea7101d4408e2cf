import { text } from './value-models.js';

/** Models whose Init or Next assigns variables in a recursive operator, with TLC's outcome and counts. */
export const recursiveModels: readonly (readonly [name: string, counts: string, units: string])[] = [
  [
    'a recursion that accumulates, and assigns in its base case',
    'complete 54 199 8',
    text`
    Init == x = {} /\ y = 0
    RECURSIVE Drain(_, _)
    Drain(rest, sum) == IF rest = {} THEN x' = {} /\ y' = sum ELSE LET n == CHOOSE m \in rest : TRUE IN Drain(rest \ {n}, sum + n)
    Next == (\E n \in 1..3 : y < 6 /\ x' = x \cup {n} /\ UNCHANGED y) \/ Drain(x, y)
  `,
  ],
  [
    'mutual recursion in which only one operator assigns',
    'complete 6 13 4',
    text`
    RECURSIVE Ping(_), Pong(_)
    Ping(n) == IF n = 0 THEN x' = (x + 1) % 3 ELSE Pong(n - 1)
    Pong(n) == n >= 0 /\ Ping(n)
    Next == (Ping(1) /\ y' = 0) \/ (Pong(2) /\ y' = 1)
  `,
  ],
  [
    'a recursion that assigns different variables at different depths',
    'complete 2 3 2',
    text`
    RECURSIVE Some(_)
    Some(n) == IF n = 0 THEN TRUE ELSE Some(n - 1) /\ (x' = n \/ y' = n \/ n = 2)
    Next == Some(3) /\ x' \in 1..2 /\ y' \in {x', 3}
  `,
  ],
  [
    'two recursive calls in a conjunction',
    'complete 4 69 3',
    text`
    RECURSIVE Both(_)
    Both(n) == IF n = 0 THEN x' \in 0..1 \/ x' = 1 ELSE Both(n - 1) /\ Both(n - 1)
    Next == Both(2) /\ y' = x
  `,
  ],
  [
    'a recursion that swaps the variables that it is given',
    'complete 3 11 1',
    text`
    RECURSIVE Turn(_, _, _)
    Turn(a, b, n) == IF n = 0 THEN a = 0 /\ b \in 0..1 ELSE Turn(b, a, n - 1)
    Init == \E n \in 0..3 : Turn(x, y, n)
  `,
  ],
  [
    'a recursion that passes on an action and an operator',
    'complete 12 85 3',
    text`
    RECURSIVE Try(_, _)
    Try(A, n) == n > 0 /\ ((A /\ y' = n) \/ Try(A, n - 1))
    Each(Op(_), last) == LET RECURSIVE From(_) From(n) == n <= last /\ (Op(n) \/ From(n + 1)) IN From(1)
    Next == Try(\E i \in 0..1 : x' = i, 2) \/ Each(LAMBDA k : x' = k /\ y' = y, 3)
  `,
  ],
  [
    'a recursion whose argument reads a variable that it has assigned',
    'complete 7 15 3',
    text`
    RECURSIVE Sum(_, _)
    Sum(n, total) == IF n = 0 THEN y' = total ELSE x' \in 1..2 /\ Sum(n - 1, total + x')
    Next == Sum(3, x)
  `,
  ],
  [
    'a recursion in Init',
    'complete 6 12 1',
    text`
    RECURSIVE UpTo(_, _)
    UpTo(v, n) == v = n \/ (n > 0 /\ UpTo(v, n - 1))
    Init == UpTo(x, 2) /\ UpTo(y, x)
  `,
  ],
  [
    'a recursion inside ENABLED',
    'complete 8 15 4',
    text`
    RECURSIVE Raise(_)
    Raise(n) == n > x /\ (x' = n \/ Raise(n - 1))
    Next == IF ENABLED (Raise(3) /\ x' < 3) THEN Raise(3) /\ y' = y ELSE x' = 0 /\ y' = 1 - y
  `,
  ],
  [
    'a \\A that assigns a different variable for each element',
    'complete 6 37 2',
    text`
    Next == \A i \in 0..2 : CASE i = 0 -> TRUE [] i = 2 -> x' \in 0..2 [] i = 1 -> y' \in 0..x'
  `,
  ],
];
