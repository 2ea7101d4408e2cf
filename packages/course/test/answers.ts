import { type Exercise, exercises, startingText } from '../src/internal.js';

/** Returns the learner's file, given the starting file. */
export type Answer = (start: string) => string;

interface Answers {
  /** The message for the starting file. */
  readonly start: RegExp;
  /** A solution, then differently written ones. */
  readonly right: readonly Answer[];
  readonly wrong: readonly (readonly [Answer, RegExp])[];
}

const t = String.raw;
export const tla =
  (text: string): Answer =>
  (start) =>
    start.replace(/(?<=BEGIN ANSWER\n).*(?=\n\\\* END ANSWER)/s, () => text);
const lines =
  (text: string): Answer =>
  () =>
    text.replaceAll('; ', '\n');
const code =
  (text: string): Answer =>
  (start) =>
    start.replace('// Your code here.', () => text);
const edit =
  (answer: Answer, ...edits: readonly (readonly [string, string])[]): Answer =>
  (start) =>
    edits.reduce((text, [from, to]) => {
      if (!text.includes(from)) throw new Error(`the answer has no ${from}`);
      return text.replaceAll(from, () => to);
    }, answer(start));
const unchanged: Answer = (start) => start;

const counter =
  tla(t`Enter(g) == open /\ count[g] < Limit /\ count' = [count EXCEPT ![g] = @ + 1] /\ UNCHANGED open
Reset == ~open /\ open' = TRUE /\ count' = [g \in Gate |-> 0]`);
const exclusive = t`(\A s, u \in Thread : pc[s] = "holding" /\ pc[u] = "holding" => s = u)`;
const showsSafeAt = tla(t`ShowsSafeAt(Q, b, v) ==
  /\ \A a \in Q : maxBal[a] >= b
  /\ \E c \in -1..(b-1) :
       /\ c = -1 \/ \E a \in Q : VotedFor(a, c, v)
       /\ \A d \in (c+1)..(b-1), a \in Q : DidNotVoteAt(a, d)`);
const phase2a = edit(unchanged, [
  t`/\ TRUE`,
  t`/\ ~ \E m \in msgs : m.type = "2a" /\ m.bal = b
   /\ \E Q \in Quorum :
        /\ \A a \in Q : \E m \in Promises(Q, b) : m.acc = a
        /\ \/ Reports(Q, b) = {}
           \/ \E m \in Reports(Q, b) : m.mval = v /\ \A n \in Reports(Q, b) : m.mbal >= n.mbal`,
]);
const phase2bCode = code(`for (const m of s.msgs) if (m.type === '2a' && m.bal >= s.maxBal[a]) yield {
  maxBal: { ...s.maxBal, [a]: m.bal }, maxVBal: { ...s.maxVBal, [a]: m.bal }, maxVal: { ...s.maxVal, [a]: m.val },
  msgs: [{ type: '2b', acc: a, bal: m.bal, val: m.val }, ...s.msgs] };`);
const phase2aCode = code(`if (s.msgs.some((m) => m.type === '2a' && m.bal === b)) return;
  for (const Q of k.Quorum) {
    const replies = s.msgs.filter((m) => m.type === '1b' && Q.includes(m.acc) && m.bal === b);
    const [last] = replies.toSorted((x, y) => y.mbal - x.mbal);
    if (replies.length === Q.length && (last.mbal < 0 || last.mval === v)) yield { ...s, msgs: [...s.msgs, { type: '2a', bal: b, val: v }] };
  }`);
/** A Phase2a in which a quorum's promises `ps` allow `v` on this condition. `top` is their highest mbal. */
const proposesIf = (condition: string, top = 'Math.max(...ps.map((m) => m.mbal))'): Answer =>
  code(`if (s.msgs.some((m) => m.type === '2a' && m.bal === b)) return;
  for (const Q of k.Quorum) {
    const ps = s.msgs.filter((m) => m.type === '1b' && Q.includes(m.acc) && m.bal === b);
    if (!Q.every((a) => ps.some((m) => m.acc === a))) continue;
    const top = ${top};
    if (top < 0 || ${condition}) yield { ...s, msgs: [...s.msgs, { type: '2a', bal: b, val: v }] };
  }`);
const highBallots = /right for all constants[^]*Ballot = \{0, .*, 12\}/;
const fixes = [
  ['mbal: s.maxBal[a]', 'mbal: s.maxVBal[a]'],
  ['maxVBal: { ...s.maxVBal', 'maxBal: { ...s.maxBal, [a]: m.bal }, maxVBal: { ...s.maxVBal'],
  ['Q1bv.some((mm)', 'Q1bv.every((mm)'],
] as const;
const acceptor = code(`const { id: acc } = state, { bal } = message;
  if (message.type === '1a' && bal > state.maxBal) return { state: { ...state, maxBal: bal },
    effects: [{ type: 'send', message: { type: '1b', acc, bal, mbal: state.maxVBal, mval: state.maxVal } }] };
  if (message.type === '2a' && bal >= state.maxBal) return { state: { id: acc, maxBal: bal, maxVBal: bal, maxVal: message.val },
    effects: [{ type: 'send', message: { type: '2b', acc, bal, val: message.val } }] };`);
const proposer =
  code(`if (!state.hasProposed && message.bal === state.ballot && !state.promises.some((m) => m.acc === message.acc)) {
  const promises = [...state.promises, message];
  const hasProposed = 2 * promises.length > state.acceptors.length;
  const val = promises.toSorted((x, y) => y.mbal - x.mbal)[0].mval ?? state.ownValue;
  return { state: { ...state, promises, hasProposed }, effects: hasProposed ? [{ type: 'send', message: { type: '2a', bal: state.ballot, val } }] : [] };
}`);
const recovers = ['return { id, maxBal', 'return records.at(-1) ?? { id, maxBal'] as const;
const persists = (name: string) =>
  [`${name}, effects: [`, `${name}, effects: [{ type: 'persist', record: ${name} }, `] as const;
const durable = edit(unchanged, recovers, persists('promised'), persists('voted'));
/** Writes a vote as several records, which `recover` merges. */
const inParts = (...records: readonly string[]): Answer =>
  edit(
    unchanged,
    [
      '{ id, maxBal: -1, maxVBal: -1, maxVal: null }',
      'Object.assign({ id, maxBal: -1, maxVBal: -1, maxVal: null }, ...records)',
    ],
    ['promised, effects: [', "promised, effects: [{ type: 'persist', record: { maxBal: bal } }, "],
    [
      'voted, effects: [',
      `voted, effects: [${records.map((fields) => `{ type: 'persist', record: { ${fields} } }, `).join('')}`,
    ],
  );
const proposerWithMap: Answer =
  () => `export const start = (bal, own, all) => ({ bal, own, quorum: Math.floor(all.length / 2) + 1, seen: new Map() });
export function step(state, m) {
  if (m.bal < state.bal || state.seen.size === state.quorum) return { state, effects: [] };
  const seen = new Map(state.seen).set(m.acc, m);
  let best = { mbal: -1, mval: state.own };
  for (const other of seen.values()) if (other.mbal > best.mbal) best = other;
  return { state: { ...state, seen }, effects: seen.size < state.quorum ? [] : [{ type: 'send', message: { type: '2a', bal: m.bal, val: best.mval } }] };
}`;
const chosenIf = (condition: string): Answer =>
  tla(t`chosen == {v \in Value : \E b \in Ballot : ${condition}}`);
const voters = t`{a \in Acceptor : VotedFor(a, b, v)}`;
const otherQuorums = /right for all constants[^]*Quorum = \{\{a1, a2\}, \{a2, a3, a4\}\}/;
const recorder =
  (fields: string): Answer =>
  () =>
    `export const toEvent = (m) => ({ action: 'Phase' + m.type, ${fields} });`;
const parameters = 'params: m.acc ? { a: m.acc } : m.val ? { b: m.bal, v: m.val } : { b: m.bal }';
const strengthening = t`Strengthening ==
  /\ \A v \in decided : \E Q \in Quorum : \A a \in Q : v \in votes[a]
  /\ \A a \in Acceptor : \A v, w \in votes[a] : v = w`;
const fairness = tla(t`Fairness ==
  /\ WF_vars(Phase1a(0))
  /\ WF_vars(\E v \in Value : Phase2a(0, v))
  /\ \A a \in Running : WF_vars(Phase1b(a)) /\ WF_vars(Phase2b(a))`);
const choosesV1 = 'IncreaseMaxBal(a1, 0); IncreaseMaxBal(a2, 0); VoteFor(a1, 0, v1); VoteFor(a2, 0, v1)';
const choosesV2 = 'IncreaseMaxBal(a1, 1); IncreaseMaxBal(a3, 1); VoteFor(a1, 1, v2); VoteFor(a3, 1, v2)';
const [tooMany, tooFew] = [
  /allows a step that the task does not/,
  /does not allow a step that the task requires/,
];

const learner = code(`const votes = [...state.votes, message];
  const voters = new Set(votes.filter((m) => m.bal === message.bal).map((m) => m.acc));
  if (state.chosen === null) return { ...state, votes, chosen: 2 * voters.size > state.acceptors.length ? message.val : null };`);
const nextBallot = code(`const bal = index + count * records.length;
  return [{ type: 'persist', record: bal }, { type: 'send', message: { type: '1a', bal } }];`);
const takeOver = code(`const votes = promises.flatMap((m) => m.votes).toSorted((x, y) => y.bal - x.bal);
  const length = Math.max(-1, ...votes.map((vote) => vote.slot)) + 1;
  return Array.from({ length }, (_, slot) => ({ slot, command: votes.find((vote) => vote.slot === slot)?.command ?? { type: 'noop' } }));`);
const replica = code(`let { value, next, executedIds } = state;
  const waiting = [...state.waiting, entry];
  for (let ready; (ready = waiting.find(({ slot }) => slot === next)); next++) {
    const { type, id, amount } = ready.command;
    if (type === 'noop' || executedIds.includes(id)) continue;
    executedIds = [...executedIds, id];
    value = type === 'add' ? value + amount : 0;
  }
  return { value, next, waiting, executedIds };`);
const leader = edit(
  code(`let { promises, waiting, next } = state;
  let entries = [];
  if (message.type === 'request') waiting = [...waiting, message.command];
  else if (!promises.some((m) => m.acc === message.acc)) promises = [...promises, message];
  if (next === null && 2 * promises.length > state.acceptors.length) {
    entries = takeOver(promises);
    next = entries.length;
  }
  if (next !== null) {
    entries = [...entries, ...waiting.map((command) => ({ slot: next++, command }))];
    waiting = [];
  }
  return { state: { ...state, promises, waiting, next }, effects: entries.map((entry) => ({ type: 'send', message: { type: '2a', bal: state.ballot, ...entry } })) };`),
  ['  return { state, effects: [] };\n', ''],
);
const pastGap = edit(replica, [
  'ready = waiting.find(({ slot }) => slot === next)',
  'ready = waiting.shift()',
]);

export const answers: { readonly [exercise: string]: Answers } = {
  'enabled-steps': {
    start: /A is not answered/,
    right: [
      lines(
        'A: Request(t1), Request(t2); b: {Request( t2 ) Acquire(t1)}; C: Acquire(t1), Acquire(t2); D: Release(t2)',
      ),
    ],
    wrong: [
      [lines('A: Request(t1), Request(t2); B: Acquire(t1)'), /B is not right/],
      [lines('A: Request(t1), Request(t2)'), /B is not answered/],
      [lines('A: Request(t1), Request(t2), Release(t1)'), /A is not right/],
      [lines('A: none; A: none'), /answered twice/],
      [lines('Request(t1)'), /Expected one of A, B, C, D/],
    ],
  },
  counter: {
    start: tooFew,
    right: [counter],
    wrong: [
      [edit(counter, ['< Limit', '< 2']), /count\[g\] < 2[^]*Limit = 3/],
      [edit(counter, ['< Limit', '<= Limit']), tooMany],
      [edit(counter, ['< Limit', '< 1']), /False on line \d+: count\[g\] < 1/],
      [edit(counter, [t` /\ UNCHANGED open`, '']), /open/],
      [edit(counter, [t`Close \/ `, '']), /A given part has changed/],
      [edit(counter, ['@ + 1]', '@ + 1']), /The module is not valid/],
      [
        tla('R == INSTANCE FinishedCounter\nEnter(g) == R!Enter(g)\nReset == R!Reset'),
        /may not use INSTANCE/,
      ],
    ],
  },
  'lock-invariant': {
    start: /too weak/,
    right: [
      tla(t`Safe == ${exclusive} /\ (locked <=> \E u \in Thread : pc[u] = "holding")`),
      tla(t`Safe == Cardinality({u \in Thread : pc[u] = "holding"}) = IF locked THEN 1 ELSE 0`),
    ],
    wrong: [
      [tla('Safe == FALSE \\* "t1" in a comment'), /^Safe is too strong/],
      [tla('Safe == pc["t1"] # "holding"'), /^"t1" is a string, but t1 is a model value.*quantify/],
      [tla(`Safe == ${exclusive}`), /too weak.*Release/],
      [tla(t`Safe == locked <=> \E u \in Thread : pc[u] = "holding"`), /too weak.*two threads/],
      [
        tla(t`Safe == locked <=> Cardinality({u \in Thread : pc[u] = "holding"}) = 1`),
        /too weak: it is true in the state below[^]*locked = FALSE/,
      ],
    ],
  },
  'consensus-next': {
    start: tooFew,
    right: [
      tla(t`Next == chosen = {} /\ \E v \in Value : chosen' = {v}`),
      tla(t`Next == Cardinality(chosen) = 0 /\ chosen' \in {{v} : v \in Value}`),
    ],
    wrong: [
      [tla(t`Next == \E v \in Value : chosen' = {v}`), tooMany],
      [tla(t`Next == chosen = {} /\ chosen' = {CHOOSE v \in Value : TRUE}`), tooFew],
      [tla('Next == UNCHANGED chosen'), tooFew],
      [tla(t`Next == chosen # {} /\ \E v \in Value : chosen' = {v}`), /allows no step/],
    ],
  },
  'consensus-generator': {
    start: /misses a next state/,
    right: [code('if (s.chosen.length === 0) for (const v of k.Value) yield { chosen: [v] };')],
    wrong: [
      [code('for (const v of k.Value) yield { chosen: [v] };'), /does not allow/],
      [code('for (;;) yield s;'), /without end/],
      [code('s.chosen.push(1);'), /frozen/],
      [code('yield {;'), /SyntaxError/],
      [code('console.log("here", s); throw new Error("oops");'), /threw Error: oops\n.*printed:\n {2}here/],
      [() => 'export {};', /must export a function named Next/],
    ],
  },
  'break-failover': {
    start: /no value is answered/,
    right: [
      lines('Propose(n1, red); TimeOut(n2); Propose(n2,blue); Query(red); Query(blue)'),
      lines('Propose(n1, blue); Query(blue); Crash(n1); TimeOut(n3); Propose(n3, red); Query(red)'),
    ],
    wrong: [
      [lines('Propose(n2, red)'), /not enabled here.\nFalse at Failover.tla:\d+: n \\in leads/],
      [lines('Propose(n1, red); Query(red)'), /only red is answered/],
      [lines('Propose("n1", "red")'), /^"n1" is a string.*without quotes/],
      [lines('Propse(n1'), /not a step of this model/],
    ],
  },
  'block-majority': {
    start: /no steps yet/,
    right: [
      lines('Propose(n1, red); Propose(n2, blue); Crash(n3)'),
      lines('Propose(n1, red); Propose(n2, red); Propose(n3, blue); Crash(n1)'),
    ],
    wrong: [
      [lines('Propose(n1, red); Crash(n3)'), /can still get an answer/],
      [lines('Crash(n1); Crash(n2)'), /not enabled/],
    ],
  },
  'break-revote': {
    start: /no steps yet/,
    right: [
      lines(
        'Propose(n1, red); Propose(n2, red); Query(red); Propose(n3, blue); TimeOut(n1, blue); Query(blue)',
      ),
    ],
    wrong: [[lines('Propose(n1, red); Query(red)'), /not enabled/]],
  },
  'safe-values': {
    start: /A is not answered/,
    right: [lines('A: v1, v2; B: none; C: v1; D: v2 v1; E: v2')],
    wrong: [[lines('A: v1, v2; B: {}; C: v1; D: v1; E: v2'), /D is not right/]],
  },
  'shows-safe-at': {
    start: /is FALSE, but it should be TRUE/,
    right: [
      showsSafeAt,
      tla(t`ShowsSafeAt(Q, b, v) ==
  LET earlier == {p \in UNION {votes[a] : a \in Q} : p[1] < b}
  IN  /\ \A a \in Q : maxBal[a] >= b
      /\ earlier = {} \/ (CHOOSE p \in earlier : \A q \in earlier : p[1] >= q[1])[2] = v`),
    ],
    wrong: [
      [tla('ShowsSafeAt(Q, b, v) == TRUE'), /is TRUE, but it should be FALSE/],
      [
        edit(
          showsSafeAt,
          ['(c+1)..(b-1)', '(c+1)..(b-1) \\cap {0}'],
          ['d \\in (c+1)..(b-1)', 'd \\in ((c+1)..(b-1))'],
        ),
        /is TRUE, but it should be FALSE/,
      ],
    ],
  },
  'unsafe-vote': {
    start: /no steps yet/,
    right: [lines('VoteFor(a1, 0, v1); VoteFor(a2, 0, v1); VoteFor(a1, 1, v2); VoteFor(a2, 1, v2)')],
    wrong: [[lines('VoteFor(a1, 0, v1); VoteFor(a2, 0, v2)'), /not enabled/]],
  },
  'broken-promise': {
    start: /no steps yet/,
    right: [lines(`${choosesV2}; VoteFor(a1, 0, v1); VoteFor(a2, 0, v1)`)],
    wrong: [[lines(`${choosesV1}; ${choosesV2}`), /not enabled/]],
  },
  'split-ballot': {
    start: /no steps yet/,
    right: [lines(`${choosesV1}; VoteFor(a3, 0, v2); ${choosesV2}`)],
    wrong: [[lines(`${choosesV1}; VoteFor(a3, 0, v2)`), /only v1 is chosen/]],
  },
  'step-or-stutter': {
    start: /A is not answered/,
    right: [lines('A: stutter; B: stutter; C: stutter; D: stutter; E: step; F: stutter')],
    wrong: [
      [lines('A: stutter; B: stutter; C: stutter; D: stutter; E: stutter; F: stutter'), /E is not right/],
    ],
  },
  chosen: {
    start: /your chosen is \{\}, but it should be \{v\d\}/,
    right: [
      chosenIf(t`\E Q \in Quorum : \A a \in Q : VotedFor(a, b, v)`),
      chosenIf(t`Quorum \cap (SUBSET ${voters}) # {}`),
    ],
    wrong: [
      [chosenIf(t`\A Q \in Quorum : \E a \in Q : VotedFor(a, b, v)`), otherQuorums],
      [chosenIf(`Cardinality(${voters}) > 1`), otherQuorums],
      [
        tla(t`chosen == {v \in Value : \E Q \in Quorum : \A a \in Q : \E b \in Ballot : VotedFor(a, b, v)}`),
        /should be \{\}/,
      ],
    ],
  },
  'forgotten-vote': {
    start: /no steps yet/,
    right: [lines(`${choosesV1}; Forget(a1); ${choosesV2}`)],
    wrong: [[lines(`${choosesV1}; Forget(a1)`), /only v1 is chosen/]],
  },
  votes: {
    start: /your votes is .*, but it should be/,
    right: [
      tla(
        t`votes == [a \in Acceptor |-> {<<m.bal, m.val>> : m \in {n \in msgs : n.type = "2b" /\ n.acc = a}}]`,
      ),
      tla(
        t`votes == [a \in Acceptor |-> {p \in Ballot \X Value : [type |-> "2b", acc |-> a, bal |-> p[1], val |-> p[2]] \in msgs}]`,
      ),
    ],
    wrong: [
      [
        tla(t`votes == [a \in Acceptor |-> IF maxVBal[a] = -1 THEN {} ELSE {<<maxVBal[a], maxVal[a]>>}]`),
        /but it should be/,
      ],
      [
        tla(t`votes == [a \in Acceptor |-> {m \in msgs : m.acc = a}]`),
        /^Not every message has the field of m\.acc.*m\.type must be tested/,
      ],
      [
        tla(t`votes == [a \in Acceptor |-> {<<m.bal, m.val>> : m \in msgs
                                         /\ m.type = "2b" /\ m.acc = a}]`),
        /^One pair of braces either filters or maps/,
      ],
      [tla(t`votes == [a \in Acceptor |-> {m \in msgs : m \in msgs /\ n = a}]`), /^The module is not valid/],
    ],
  },
  phase2a: {
    start: tooMany,
    right: [
      phase2a,
      // Right only in reachable states, where a ballot has one value and reports are of lower ballots.
      edit(phase2a, [
        t`\E m \in Reports(Q, b) : m.mval = v /\ \A n \in Reports(Q, b) : m.mbal >= n.mbal`,
        t`\E c \in 0..(b-1) : {m.mval : m \in {n \in Reports(Q, b) : n.mbal >= c}} = {v}`,
      ]),
    ],
    wrong: [
      [edit(phase2a, ['m.mbal >= n.mbal', t`(m.mbal = b - 1 \/ n.mbal < b - 1)`]), highBallots],
      [edit(unchanged, [t`/\ TRUE`, t`/\ FALSE`]), tooFew],
      [
        edit(phase2a, [
          t`\A a \in Q : \E m \in Promises(Q, b) : m.acc = a`,
          'Cardinality(Promises(Q, b)) = 2',
        ]),
        otherQuorums,
      ],
      [
        edit(phase2a, ['m.mbal >= n.mbal', 'TRUE']),
        /^Your Phase2a proposes v1.*\n {2}a2 reports v1 in ballot 0\n {2}a1 reports v2 in ballot 1\n/,
      ],
      [edit(phase2a, ['m.type = "2a" /\\ m.bal = b', 'm.type = "2a" /\\ FALSE']), tooMany],
    ],
  },
  'faulty-line': {
    start: /A is not answered/,
    right: [lines('A: 12; B: 10; C: 15')],
    wrong: [[lines('A: 12; B: 11; C: 15'), /B is not right/]],
  },
  'transcribe-phase2b': {
    start: /misses a next state/,
    right: [
      phase2bCode,
      // Voting again in the same ballot changes nothing.
      edit(phase2bCode, ['m.bal >= s.maxBal[a]', 'm.bal >= s.maxBal[a] && m.bal > s.maxVBal[a]']),
    ],
    wrong: [
      [edit(phase2bCode, ['m.bal >= s', 'm.bal > s']), /misses a next state/],
      [edit(phase2bCode, [' && m.bal >= s.maxBal[a]', '']), /does not allow/],
    ],
  },
  'transcribe-phase2a': {
    start: /misses a next state/,
    right: [
      phase2aCode,
      // Right only in reachable states, where each reported vote has its proposal.
      proposesIf("s.msgs.find((m) => m.type === '2a' && m.bal === top).val === v"),
    ],
    wrong: [
      [
        proposesIf('ps.some((m) => m.mbal >= 0 && (m.mbal === b - 1 || top < b - 1) && m.mval === v)'),
        highBallots,
      ],
      [
        proposesIf('ps.some((m) => m.mbal === top && m.mval === v)', 'ps.map((m) => m.mbal).sort().at(-1)'),
        highBallots,
      ],
      [
        proposesIf(
          'ps.some((m) => m.mbal === top && m.mval === v)',
          'Math.max(-1, ...ps.map((m) => m.mbal).filter((c) => c >= 0).slice(0, 2))',
        ),
        highBallots,
      ],
      [edit(phase2aCode, ['=== Q.length', '=== 2']), otherQuorums],
      [edit(phase2aCode, ['y.mbal - x.mbal', 'x.mbal - y.mbal']), /does not allow/],
    ],
  },
  'find-mutants': {
    start: /Your Phase1b\(a\d\) yields/,
    right: [edit(unchanged, ...fixes)],
    wrong: [
      [
        edit(unchanged, ...fixes, ['mbal: s.maxVBal[a]', 'mbal: s.maxVal[a] ? s.maxBal[a] : -1']),
        /Your Phase1b/,
      ],
      [edit(unchanged, fixes[0]), /Your Phase2b/],
      [edit(unchanged, fixes[0], fixes[1]), /Your Phase2a\(2/],
    ],
  },
  acceptor: {
    start: /ignored a message/,
    right: [
      acceptor,
      edit(acceptor, ['bal >= state.maxBal', 'bal >= state.maxBal && bal !== state.maxVBal']),
    ],
    wrong: [
      [
        edit(acceptor, ['mbal: state.maxVBal', 'mbal: state.maxVal === null ? -1 : state.maxBal']),
        /Receive2a\(a1, 0, v\d\), Receive1a\(a1, 1\), Receive1a\(a1, 2\)[^]*replies so far[^]*bal \|-> 2, mbal \|-> 0/,
      ],
      [edit(acceptor, ['maxVal: message.val', 'maxVal: state.maxVal ?? message.val']), /In Paxos, maxVal/],
      [edit(acceptor, ["'2b', acc", "'2b', acc: 'a1'"]), /a2 in state/],
      [edit(acceptor, [' && bal >= state.maxBal', '']), /requires it to ignore/],
      [
        edit(acceptor, ['id: acc, maxBal: bal', 'id: acc, maxBal: state.maxBal']),
        /not the one that Paxos specifies/,
      ],
      [edit(acceptor, [', mval: state.maxVal', '']), /not the one that Paxos specifies/],
      [edit(acceptor, ['bal >= state.maxBal', 'String(bal) >= String(state.maxBal)']), /bal: 10/],
      [
        edit(acceptor, [
          'effects: []',
          "effects: [{ type: 'send', message: { type: '2a', bal, val: 'v1' } }]",
        ]),
        /reply that Paxos does not allow/,
      ],
      [
        edit(
          acceptor,
          ['bal >= state.maxBal', 'bal >= (state.seen ?? state.maxBal)'],
          ['...state, maxBal', '...state, seen: bal, maxBal'],
          ['{ state, effects: []', '{ state: message.val ? state : { ...state, seen: bal }, effects: []'],
        ),
        /reply that Paxos does not allow/,
      ],
      [code('return state;'), /must return \{ state, effects \}/],
    ],
  },
  proposer: {
    start: /has not proposed/,
    right: [
      proposer,
      edit(proposerWithMap, ["[{ type: 'send'", "[{ type: 'persist', record: 'proposed' }, { type: 'send'"]),
      edit(proposer, ['hasProposed: false', 'seen: new Uint8Array(5)']),
    ],
    wrong: [
      [edit(proposer, ['some((m) => m.acc === message.acc)', 'includes(message)']), /before a quorum/],
      [
        edit(proposer, ['message.bal === state.ballot', '(message.bal === state.ballot || message.mval)']),
        /before a quorum/,
      ],
      [edit(proposer, ['promises.some(', 'promises.slice(-1).some(']), /before a quorum/],
      [
        edit(proposer, ['y.mbal - x.mbal', 'String(y.mbal).localeCompare(x.mbal)']),
        /allows only[^]*ballot 12/,
      ],
      [edit(proposer, ['bal: state.ballot', 'bal: 2']), /not a 2a message for its ballot/],
      [edit(proposer, [' && !state.promises.some((m) => m.acc === message.acc)', '']), /before a quorum/],
      [edit(proposer, [' && message.bal === state.ballot', '']), /before a quorum/],
      [edit(proposer, ['y.mbal - x.mbal', 'x.mbal - y.mbal']), /Phase2a allows only/],
      [edit(proposer, ['!state.hasProposed && ', '']), /and then/],
      [edit(proposer, ['?? state.ownValue', "?? 'v1'"]), /neither its own value/],
      [edit(proposer, ['?? state.ownValue', '|| state.ownValue']), /allows only/],
      [
        edit(proposer, ['promises.length > state', 'promises.length >= state']),
        /before a quorum[^]*4 acceptors/,
      ],
      [
        edit(proposer, [
          '2 * promises.length > state.acceptors.length',
          'promises.length + 1 >= state.acceptors.length',
        ]),
        /has not proposed[^]*5 acceptors/,
      ],
    ],
  },
  restart: {
    start: /records on disk: \[\]/,
    right: [
      durable,
      inParts('maxBal: bal', 'maxVBal: bal, maxVal: message.val'),
      edit(durable, ['bal >= maxBal', 'bal >= maxBal && bal !== maxVBal']),
    ],
    wrong: [
      [
        inParts('maxBal: bal', 'maxVBal: bal', 'maxVal: message.val'),
        /neither its old state nor its new one/,
      ],
      [inParts('maxVBal: bal, maxVal: message.val', 'maxBal: bal'), /neither its old state nor its new one/],
      [
        edit(inParts('...voted'), [
          '...records)',
          '...records, { maxBal: records.map((r) => r.maxBal).sort().at(-1) ?? -1 })',
        ]),
        /bal: 10/,
      ],
      [edit(durable, ['state: voted', 'state']), /step returned a state/],
      [
        edit(durable, ['reply }]', "reply }, { type: 'persist', record: state }]"]),
        /state that it replied in/,
      ],
      [edit(unchanged, recovers, persists('voted')), /received \{ type: '1a'/],
      [
        edit(unchanged, recovers, ['reply }]', "reply }, { type: 'persist', record: state }]"]),
        /records on disk: \[\]/,
      ],
      [
        edit(
          unchanged,
          ['export function recover', 'const memory = {};\nexport function recover'],
          ['return { id, maxBal', 'return (records.length > 0 && memory[id]) || { id, maxBal'],
          ['promised, effects: [', "(memory[acc] = promised), effects: [{ type: 'persist', record: 0 }, "],
          ['voted, effects: [', "(memory[acc] = voted), effects: [{ type: 'persist', record: 0 }, "],
        ),
        /records on disk: \[ 0 \]/,
      ],
    ],
  },
  'record-trace': {
    start: /Which action sends this message/,
    right: [recorder(`${parameters}, state: { msgs: { '#contains': [m] } }`)],
    wrong: [
      [recorder(''), /hides a bug/],
      [recorder(parameters), /hides a bug/],
      [recorder(`${parameters}, state: { msgs: { '#set': [m] } }`), /correct run does not conform/],
      [recorder('params: { ballot: m.bal }'), /cannot read your trace/],
    ],
  },
  learner: {
    start: /A quorum has voted for 'v2' in one ballot, but .* null/,
    right: [
      learner,
      () => `export const start = (all) => ({ chosen: null, quorum: (all.length >> 1) + 1, seen: {} });
export function step(state, { acc, bal, val }) {
  const seen = { ...state.seen, [bal]: { ...state.seen[bal], [acc]: true } };
  return Object.keys(seen[bal]).length >= state.quorum ? { ...state, seen, chosen: val } : { ...state, seen };
}`,
    ],
    wrong: [
      [
        edit(learner, ['m.bal === message.bal', 'm.val === message.val']),
        /no ballot has the votes[^]*bal: 9[^]*bal: 10/,
      ],
      [edit(learner, ['(m) => m.acc', '(m) => m']), /no ballot has the votes[^]*'a1'[^]*'a1'/],
      [edit(learner, ['voters.size >', 'voters.size >=']), /no ballot has the votes[^]*4 acceptors/],
      [
        edit(learner, ['...state.votes,', '...state.votes.filter((m) => m.bal >= message.bal),']),
        /A quorum has voted/,
      ],
      [edit(learner, ['state.chosen === null', '!state.chosen']), /A quorum has voted/],
      [edit(learner, ['2 * voters.size >', 'voters.size + 1 >=']), /A quorum has voted[^]*5 acceptors/],
      [
        edit(learner, ['state.chosen === null', 'state.chosen === null && message.bal']),
        /With 1 acceptor[^]*bal: 0/,
      ],
      [code('return { state, effects: [] };'), /must have a field chosen/],
    ],
  },
  cluster: {
    start: /must return a list of effects that send one 1a/,
    right: [
      nextBallot,
      // No promise can arrive before the write, so the order does not matter here.
      code(`const bal = (records.at(-1)?.bal ?? index) + 3 * count;
  return [{ type: 'send', message: { type: '1a', bal } }, { type: 'persist', record: { bal } }];`),
    ],
    wrong: [
      [
        edit(nextBallot, ["{ type: 'persist', record: bal }, ", '']),
        /already proposed in ballot|learns no value/,
      ],
      [edit(nextBallot, ['index + count * ', 'index + ']), /starts ballot \d, which p\d does not own/],
      [
        edit(nextBallot, ['index + count', 'count']),
        /nextBallot\(1, 2, \[\]\) starts ballot 0, which p1 does not own/,
      ],
      [
        edit(nextBallot, ['records.length', 'used++'], ['export function', 'let used = 0;\nexport function']),
        /already proposed in ballot[^]*restarts/,
      ],
      [
        edit(nextBallot, ['records.length', 'Math.min(records.length, 1)']),
        /already proposed in ballot|learns no value/,
      ],
      [edit(nextBallot, ["type: '1a'", "type: '2a', val: 'A'"]), /may send only 1a/],
    ],
  },
  'inductive-invariant': {
    start: /not inductive/,
    right: [
      tla(t`${strengthening}
  /\ \A a \in Acceptor : votes[a] # {} => a \in voted`),
    ],
    wrong: [
      [tla('Strengthening == FALSE'), /too strong/],
      [tla(strengthening), /not inductive/],
      [
        tla(t`Strengthening ==
  /\ \A v \in decided : 2 * Cardinality({a \in Acceptor : v \in votes[a]}) > Cardinality(Acceptor)
  /\ \A a \in Acceptor : Cardinality(votes[a]) = IF a \in voted THEN 1 ELSE 0`),
        otherQuorums,
      ],
    ],
  },
  fairness: {
    start: /too weak/,
    right: [
      fairness,
      edit(fairness, [t`WF_vars(Phase1b(a)) /\ WF_vars(Phase2b(a))`, t`WF_vars(Phase1b(a) \/ Phase2b(a))`]),
    ],
    wrong: [
      [tla('Fairness == FALSE'), /asks for too much/],
      [tla('Fairness == TRUE'), /too weak/],
      [tla('Fairness == WF_vars(Next)'), /asks for too much/],
      [tla('Fairness == Success'), /may not use Success/],
      [tla('Fairness == <>(V!chosen # {})'), /may not use <>/],
    ],
  },
  'take-over': {
    start: /ignores slot 0, in which add 1 \(c1\) is chosen/,
    right: [
      takeOver,
      code(`const best = [];
  for (const { votes } of promises) for (const vote of votes) if (!(best[vote.slot]?.bal > vote.bal)) best[vote.slot] = vote;
  return [...best.keys()].reverse().map((slot) => ({ command: best[slot] ? best[slot].command : { type: 'noop' }, slot }));`),
    ],
    wrong: [
      [
        edit(takeOver, ['promises.flatMap((m) => m.votes)', 'promises[0].votes']),
        /ignores slot 0[^]*a1, a2, a4 vote for add 1/,
      ],
      [edit(takeOver, [')) + 1', '))'], ['-1', '0']), /ignores slot 0/],
      [
        edit(takeOver, ['y.bal - x.bal', 'x.bal - y.bal']),
        /amount: 9 \} in slot 0, in which add 1 \(c1\) is chosen/,
      ],
      [
        edit(takeOver, ['y.bal - x.bal', 'String(y.bal).localeCompare(x.bal)']),
        /is chosen[^]*ballot 9[^]*ballot 10/,
      ],
      [
        edit(takeOver, [" ?? { type: 'noop' } }))", ' })).filter((entry) => entry.command)']),
        /leaves a gap in slot 0/,
      ],
      [
        edit(takeOver, ['vote.slot === slot', "vote.slot === slot && vote.command.type !== 'noop'"]),
        /in which noop is chosen/,
      ],
      [edit(takeOver, ['Math.max(-1', 'Math.max(0']), /no vote is reported in that slot or a later one/],
      [
        edit(takeOver, ['votes.map((vote) => vote.slot)', 'promises.map((m) => m.votes[0]?.slot ?? -1)']),
        /leaves a gap in slot 1/,
      ],
      [
        edit(takeOver, [
          'votes.find((vote) => vote.slot === slot)?.command',
          `promises.flatMap((m) => m.votes).filter((vote) => vote.slot === slot)
          .reduce((best, vote) => (!best ? vote : vote.bal > best.bal ? { ...best, command: vote.command } : best), null)?.command`,
        ]),
        /is chosen[^]*ballot 2[^]*ballot 9[^]*ballot 10/,
      ],
      [code('return promises.flatMap((m) => m.votes);'), /proposes twice in slot 0/],
    ],
  },
  replica: {
    start: /value is 0, but must be 1/,
    right: [
      replica,
      () => `export const start = () => ({ value: 0, log: {} });
export function step(state, { slot, command }) {
  const log = { ...state.log, [slot]: command }, done = new Set();
  let value = 0;
  for (let i = 0; i in log; done.add(log[i++].id))
    if (!done.has(log[i].id)) value = { add: value + log[i].amount, reset: 0, noop: value }[log[i].type];
  return { value, log };
}`,
    ],
    wrong: [
      [pastGap, /has not received slot 0[^]*received:\n {2}slot 2: add 10/],
      [edit(replica, ['[...state.waiting, entry]', '[entry]']), /but must be/],
      [edit(replica, ['for (let ready; (', 'for (let ready; next < state.next + 2 && (']), /but must be/],
      [edit(replica, [' || executedIds.includes(id)', '']), /Each id counts once/],
      [
        edit(replica, ['executedIds.includes(id)', "(type === 'add' && executedIds.includes(id))"]),
        /reset \(c1\), add 1 \(c2\), reset \(c1\)/,
      ],
      [edit(replica, ['[...executedIds, id]', '[id]']), /Each id counts once/],
      [edit(replica, ['continue', 'break']), /log begins with noop/],
    ],
  },
  'replicated-counter': {
    start: /has not proposed add/,
    right: [
      leader,
      // This one leaves the first slot after a takeover to a no-op, and takes a request only once.
      edit(
        leader,
        [
          'next = entries.length',
          "entries = [...entries, { slot: entries.length, command: { type: 'noop' } }];\nnext = entries.length",
        ],
        [
          '[...waiting, message.command]',
          '[message.command, ...waiting.filter(({ id }) => id !== message.command.id)]',
        ],
      ),
    ],
    wrong: [
      [
        edit(leader, ['entries = takeOver(promises)', 'entries = []']),
        /The Paxos kit reports[^]*reporting add 1 \(c1\) in slot 0/,
      ],
      [
        edit(leader, ['next = entries.length', 'next = entries.length;\nentries = []']),
        /no command is chosen in slot \d/,
      ],
      [edit(leader, ['takeOver(promises)', 'takeOver([message])']), /The Paxos kit reports/],
      [edit(leader, ['next = entries.length', 'next = 0']), /The Paxos kit reports OneValuePerBallot/],
      [edit(leader, ['next++', 'next']), /The Paxos kit reports OneValuePerBallot/],
      [edit(leader, ['next++', '++next']), /no command is chosen in slot \d/],
      [edit(leader, ['some((m) => m.acc === message.acc)', 'includes(message)']), /The Paxos kit reports/],
      [edit(leader, ['if (next !== null)', 'if (next)']), /has not proposed add/],
      [
        edit(leader, ['next !== null', "next !== null && message.type === 'request'"]),
        /has not proposed add/,
      ],
      [edit(leader, ['    waiting = [];\n', '']), /in one more slot/],
      [
        edit(leader, ['2 * promises.length > state.acceptors.length', 'promises.length >= 2']),
        /no quorum[^]*a1, a2, a3, a4/,
      ],
      [edit(leader, ['promises.length > state', 'promises.length >= state']), /no quorum[^]*a1, a2, a3, a4/],
      [edit(leader, ['next === null && ', '']), /The Paxos kit reports/],
      [edit(leader, ['2 * promises.length >', 'promises.length >=']), /has not proposed add/],
      [
        edit(leader, [
          'waiting = [...waiting, message.command]',
          'waiting = next === null ? [] : [message.command]',
        ]),
        /has not proposed add/,
      ],
    ],
  },
};

/** Faults in an earlier answer, which a later exercise must expose although its own answer is right. */
export const faultyParts: readonly (readonly [exercise: string, file: string, Answer, RegExp])[] = [
  ['cluster', 'durable-acceptor.ts', unchanged, /The Paxos kit reports[^]*restarts/],
  [
    'cluster',
    'durable-acceptor.ts',
    edit(unchanged, recovers, persists('voted')),
    /The Paxos kit reports[^]*restarts/,
  ],
  ['cluster', 'durable-acceptor.ts', edit(durable, [' && bal >= maxBal', '']), /The Paxos kit reports/],
  ['cluster', 'proposer.ts', edit(proposer, ['.mval ??', '.none ??']), /The Paxos kit reports/],
  ['cluster', 'proposer.ts', unchanged, /learns no value/],
  [
    'cluster',
    'proposer.ts',
    code('throw new Error("oops");'),
    /^Start with 8\.2.*\nproposer\.ts:26: step threw Error: oops/,
  ],
  [
    'cluster',
    'learner.ts',
    edit(learner, ['2 * voters.size', '4 * voters.size']),
    /The Paxos kit reports ChosenByQuorum/,
  ],
  ['replicated-counter', 'replica.ts', pastGap, /has not received slot/],
  ['replicated-counter', 'take-over.ts', unchanged, /^Start with 10\.1[^]*The Paxos kit reports/],
  [
    'replicated-counter',
    'take-over.ts',
    edit(takeOver, ['y.bal - x.bal', 'x.bal - y.bal']),
    /The Paxos kit reports/,
  ],
];

/** The files that a learner submits with an answer, after solving the exercises that it uses. */
export const submit = (exercise: Exercise, answer: Answer, solution = 0): { [file: string]: string } => ({
  ...Object.fromEntries(
    exercises
      .filter(({ file }) => exercise.uses?.includes(file))
      .map((used) => [used.file, answers[used.name]?.right[solution]?.(startingText(used))]),
  ),
  [exercise.file]: answer(startingText(exercise)),
});
