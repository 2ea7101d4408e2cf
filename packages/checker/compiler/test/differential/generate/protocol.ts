import type { Random } from '../../../../tla/fuzz/random.js';

/**
 * A specification in the style that read-set memoization is made for: per-process state, a growing set of messages, a
 * sequence, and a refinement mapping. Most partial expressions are guarded and a few are not, so evaluation fails in
 * some states.
 */
export interface Protocol {
  readonly modules: Readonly<Record<string, string>>;
  readonly cfg: string;
}

interface Scope {
  readonly random: Random;
  /** Names bound to processes. */
  readonly processes: readonly string[];
  /** Names bound to messages. */
  readonly messages: readonly string[];
  readonly depth: number;
}

type Text = () => string;

const choose = ({ random }: Scope, ...options: readonly Text[]): string => random.pick(options)();
const rarely = ({ random }: Scope, unsafe: Text, safe: Text): string =>
  random.below(8) === 0 ? unsafe() : safe();
const deeper = (scope: Scope): Scope => ({ ...scope, depth: scope.depth - 1 });
const fresh = ({ processes, messages }: Scope): string => `v${processes.length + messages.length}`;

function withProcess(scope: Scope, write: (name: string, inner: Scope) => string): string {
  const name = fresh(scope);
  return write(name, { ...deeper(scope), processes: [...scope.processes, name] });
}

function withMessage(scope: Scope, write: (name: string, inner: Scope) => string): string {
  const name = fresh(scope);
  return write(name, { ...deeper(scope), messages: [...scope.messages, name] });
}

function processExpression(scope: Scope): string {
  const bound = (): string => scope.random.pick(scope.processes);
  const sender = scope.messages.map((m) => () => `${m}.from`);
  return choose(scope, bound, bound, bound, () => `g[${bound()}]`, ...sender);
}

function integerExpression(scope: Scope): string {
  const p = processExpression(scope);
  const simple = [() => `f[${p}]`, () => `f[${p}]`, () => 'n', () => String(scope.random.below(3))];
  if (scope.depth <= 0) return choose(scope, ...simple);
  const inner = (): string => integerExpression(deeper(scope));
  const guarded = (guard: string, partial: string): string =>
    rarely(
      scope,
      () => partial,
      () => `(IF ${guard} THEN ${partial} ELSE ${inner()})`,
    );
  return choose(
    scope,
    ...simple,
    () => `((${inner()} + ${inner()}) % 3)`,
    () => `(IF ${condition(deeper(scope))} THEN ${inner()} ELSE ${inner()})`,
    () => guarded('log # <<>>', 'Newest'),
    () => guarded(`${p} # First`, `f[Parent[${p}]]`),
    () => '(Total % 3)',
    () => 'Cardinality(DOMAIN f)',
    () => '(Cardinality(msgs) % 3)',
    () => `At(LAMBDA y : f[y], ${p})`,
    () => `At(Level, ${p})`,
    () => `(LET t${scope.depth} == ${inner()} IN IF n = 1 THEN t${scope.depth} ELSE 0)`,
    ...scope.messages.map((m) => () => guarded(`${m}.type = "ack"`, `${m}.val`)),
  );
}

function messageExpression(scope: Scope): string {
  const from = processExpression(scope);
  return rarely(
    scope,
    // Cannot be compared with an acknowledgement from the same process.
    () => `[type |-> "ack", from |-> ${from}, val |-> "none"]`,
    () =>
      choose(
        scope,
        () => `[type |-> "req", from |-> ${from}]`,
        () => `[type |-> "ack", from |-> ${from}, val |-> ${integerExpression({ ...scope, depth: 0 })}]`,
      ),
  );
}

/** Conditions on a message, in any order. Those that do not depend on the state determine which messages are read. */
function messageConditions(m: string, scope: Scope): readonly string[] {
  const { random } = scope;
  const conjunct = (): string =>
    choose(
      scope,
      () => `${m}.type = ${random.pick(['"req"', '"ack"', '"other"'])}`,
      () => `${m}.type = "ack" /\\ ${m}.val >= ${integerExpression(scope)}`,
      () => `${m}.from = ${processExpression(scope)}`,
      () =>
        rarely(
          scope,
          () => `${m}.val >= n`,
          () => condition(scope),
        ),
      () =>
        rarely(
          scope,
          () => `Assert(f[${m}.from] < 2, "stale message")`,
          () => `(${m}.type = "req" \\/ ${m}.val = 1)`,
        ),
    );
  // A conjunct that can raise an evaluation error, followed by one that filters out the message.
  const unguarded = [
    random.pick([`${m}.val >= n`, `Assert(n < 2 /\\ f[${m}.from] = 0, "stale message")`]),
    `${m}.type = ${random.pick(['"ack"', '"other"'])}`,
  ];
  return random.below(6) === 0 ? unguarded : Array.from({ length: 1 + random.below(3) }, conjunct);
}

function condition(scope: Scope): string {
  const simple = [
    () => `${integerExpression(scope)} <= ${integerExpression(scope)}`,
    () => `${processExpression(scope)} # ${processExpression(scope)}`,
    () => `${messageExpression(scope)} ${scope.random.pick(['\\in', '\\notin'])} msgs`,
  ];
  if (scope.depth <= 0) return choose(scope, ...simple);
  const inner = (): string => condition(deeper(scope));
  const quantifier = scope.random.pick(['\\A', '\\E']);
  const overMessages = (write: (m: string, match: string, within: Scope) => string): string =>
    withMessage(scope, (m, within) => write(m, messageConditions(m, within).join(' /\\ '), within));
  return choose(
    scope,
    ...simple,
    () => `~(${inner()})`,
    () => `(${inner()} ${scope.random.pick(['/\\', '\\/', '=>'])} ${inner()})`,
    () => withProcess(scope, (p, within) => `(${quantifier} ${p} \\in S : ${condition(within)})`),
    () =>
      withProcess(
        scope,
        (p, within) => `(\\E Q${p} \\in Quorum : ${quantifier} ${p} \\in Q${p} : ${condition(within)})`,
      ),
    () => overMessages((m, match) => `(\\E ${m} \\in msgs : ${match})`),
    () => overMessages((m, match, within) => `(\\A ${m} \\in msgs : (${match}) => ${condition(within)})`),
    () => overMessages((m, match) => `Cardinality({${m} \\in msgs : ${match}}) < 2`),
    () => `${integerExpression(scope)} \\in Above`,
    () => `f \\in [S -> 0..${integerExpression(deeper(scope))}]`,
    () =>
      rarely(
        scope,
        () => `Assert(${inner()}, "assertion")`,
        () => `(ENABLED Bump(${processExpression(scope)}))`,
      ),
  );
}

function actionOf(outer: Scope): string {
  const body = (scope: Scope, guards: readonly string[]): string => {
    const [p, value] = [processExpression(scope), (): string => integerExpression({ ...scope, depth: 1 })];
    const changes: Readonly<Record<string, readonly Text[]>> = {
      f: [
        () => `f' = [f EXCEPT ![${p}] = ${value()}]`,
        () => `f' = [f EXCEPT ![${p}] = (@ + 1) % 3]`,
        () => `Assign(f, [x \\in S |-> IF x = ${p} THEN ${value()} ELSE f[x]])`,
      ],
      g: [() => `g' = IF ${condition({ ...scope, depth: 0 })} THEN [g EXCEPT ![${p}] = First] ELSE g`],
      msgs: [
        () => `Send(${messageExpression(scope)})`,
        () => `msgs' = {${messageExpression(scope)}} \\cup msgs`,
      ],
      log: [() => `log' = IF Len(log) < 2 THEN Append(log, ${value()}) ELSE Tail(log)`],
      n: [() => `n' = ${value()}`, () => `n' \\in {0, f'[${p}]}`, () => `n' = (n + 1) % 3`],
    };
    const assignments = Object.entries(changes).map(([variable, options]) =>
      scope.random.below(2) === 0 ? `UNCHANGED ${variable}` : choose(scope, ...options),
    );
    return [...guards, ...assignments].map((conjunct) => `(${conjunct})`).join(' /\\ ');
  };
  return choose(
    outer,
    () => body(outer, []),
    () => body(outer, [condition(outer)]),
    () => `(${condition(outer)}) /\\ ((${body(outer, [])}) \\/ (${body(outer, [condition(outer)])}))`,
    () => `IF ${condition(outer)} THEN ${body(outer, [])} ELSE ${body(outer, [condition(outer)])}`,
    () =>
      withMessage(outer, (m, scope) => `\\E ${m} \\in msgs : ${body(scope, messageConditions(m, scope))}`),
    () =>
      withMessage(outer, (m, scope) =>
        withProcess(
          scope,
          (p, inner) => `\\E ${m} \\in msgs : \\E ${p} \\in S : ${body(inner, messageConditions(m, inner))}`,
        ),
      ),
  );
}

function stepPropertyOf(scope: Scope): string {
  const value = (): string => integerExpression({ ...scope, depth: 1 });
  const action = choose(
    scope,
    () => `NeverFalls(${value()})`,
    () => `Keeps(${value()}) \\/ ${condition(deeper(scope))}`,
    () => `LET d == ${value()} IN d' >= d`,
    () => `Primed(Level, ${processExpression(scope)}) >= n`,
    () => `log # <<>> => Newest' >= Newest`,
    () => `n' \\in Above`,
    () => 'Abstract!Fits',
    () => `(${condition(scope)})' \\/ n' = n`,
    () => `(ENABLED Bump(First)) => ${value()} <= n'`,
    () => `Abstract!Rise \\/ Of(${processExpression(scope)})!Rise`,
  );
  return `[][${action}]_${scope.random.pick(['vars', 'n', 'g', '<<f, log>>'])}`;
}

const abstract = `---- MODULE Counter ----
EXTENDS Integers
VARIABLES count, last, allowed
Grows(v) == v' >= v
Rise == Grows(count) /\\ (count > 0 => last' >= last)
Fits == count' \\in allowed
Spec == count >= 0 /\\ [][Rise]_count
====`;

export function protocol(random: Random): Protocol {
  const top: Scope = { random, processes: ['First', 'Last'], messages: [], depth: 2 };
  const inAction: Scope = { ...top, processes: ['p', 'p', 'First'] };
  const actions = Array.from({ length: 2 + random.below(3) }, (_, index) => `Act${index}`);
  const fairness = actions.map((name) => `${random.pick(['WF', 'SF'])}_vars(${name}(p))`);
  const last = random.pick(['Newest', 'n', 'Total', '0']);
  const root = `---- MODULE T ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANT S
VARIABLES f, g, msgs, log, n
vars == <<f, g, msgs, log, n>>
First == CHOOSE x \\in S : TRUE
Last == CHOOSE x \\in S : x # First
Quorum == {{First}, S}
Parent == [x \\in S \\ {First} |-> First]
Newest == log[Len(log)]
Above == {k \\in Nat : k >= n}
Total == LET sum[k \\in Nat] == IF k = 0 THEN f[First] ELSE sum[k - 1] + n IN sum[2]
Level(x) == f[x]
At(Op(_), x) == Op(x)
Primed(Op(_), x) == (Op(x))'
NeverFalls(v) == v' >= v
Keeps(v) == UNCHANGED v
Assign(v, e) == v' = e
Send(m) == msgs' = msgs \\cup {m}
Bump(x) == f[x] < 2 /\\ f' = [f EXCEPT ![x] = @ + 1] /\\ UNCHANGED <<g, msgs, log, n>>
Abstract == INSTANCE Counter WITH count <- ${integerExpression({ ...top, depth: 1 })}, last <- ${last}, allowed <- Above
Of(p) == INSTANCE Counter WITH count <- f[p], last <- ${integerExpression({ ...inAction, depth: 1 })}, allowed <- {n}
Init == f = [x \\in S |-> 0] /\\ g = [x \\in S |-> x] /\\ msgs = {} /\\ log = <<>> /\\ n = 0
${actions.map((name) => `${name}(p) == ${actionOf(inAction)}`).join('\n')}
Request(p) == Send([type |-> "req", from |-> p]) /\\ UNCHANGED <<f, g, log, n>>
Next == \\E p \\in S : ${[...actions, 'Request', 'Bump'].map((name) => `${name}(p)`).join(' \\/ ')}
Spec == Init /\\ [][Next]_vars /\\ WF_<<f, msgs>>(Next) /\\ \\A p \\in S : ${fairness.join(' /\\ ')}
Asked(p) == ${condition(inAction)}
Inv1 == ${condition(top)} \\/ Len(log) < 2
Inv2 == ${withMessage(top, (m, scope) => `\\A ${m} \\in msgs : (${messageConditions(m, scope).join(' /\\ ')}) => ${condition(scope)}`)}
Inv3 == msgs \\in SUBSET ([type : {"req"}, from : S] \\cup [type : {"ack"}, from : S, val : 0..1])
Prop1 == ${stepPropertyOf(top)}
Prop2 == \\A p \\in S : ${stepPropertyOf(inAction)}
Refines == Abstract!Spec
Live == (${condition(deeper(top))}) ~> (${condition(deeper(top))})
====`;
  const cfg = `CONSTANT S = {s1, s2}
SPECIFICATION Spec
INVARIANTS Inv1 Inv2 Inv3
PROPERTIES Prop1 Prop2 Refines Live`;
  return { modules: { T: root, Counter: abstract }, cfg };
}
