import { expect, it } from 'vitest';
import { type ProofResult, prove } from '../dist/index.js';
import { type Files, moduleFile, proveFiles, withFiles } from './support.js';

const { raw } = String;

const desk = (body: string): Files =>
  moduleFile(
    'Desk',
    raw`
CONSTANT Clerk
VARIABLE at
TypeOK == at \in [Clerk -> {"away", "queued", "serving", "error"}]
Init == at = [c \in Clerk |-> "away"]
Go(c, from, to) == at[c] = from /\ at' = [at EXCEPT ![c] = to]
Queue(c) == Go(c, "away", "queued")
Serve(c) == Go(c, "queued", "serving") /\ \A d \in Clerk : at[d] # "serving"
Spec == Init /\ [][\E c \in Clerk : Queue(c) \/ Serve(c)]_at
OneAtATime == \A c, d \in Clerk : at[c] = "serving" /\ at[d] = "serving" => c = d
NoError == \A c \in Clerk : at[c] # "error"
${body}`,
  );

const firstLine = 13;

/** The remarks at each line of a body. One module holds many cases, because the solver takes long to start. */
function waiversByLine(
  { unchecked = [] }: ProofResult,
  lines: readonly string[],
): readonly (readonly string[])[] {
  return lines.map((text, index) => {
    const listed = unchecked.filter(({ name }) => name.includes(`line ${firstLine + index})`));
    return [text, ...new Set(listed.map(({ waiver }) => `${waiver}`))];
  });
}

it('finds a misspelt premise in every form, and accepts its correct twin', async () => {
  const typos = [
    [raw`at[c] = "Serving" /\ at[d] = "serving" => c = d`, 'unreached-premise'],
    [raw`~(at[c] = "Serving" /\ at[d] = "serving" /\ c # d)`, 'unreached-premise'],
    [raw`at[c] # "Serving" \/ at[d] # "serving" \/ c = d`, 'unreached-premise'],
    [raw`at[c] = "serving" /\ c # d => at[d] \notin {"Serving"}`, 'unreached-premise'],
    [raw`at[c] = "serving" => ~\E e \in Clerk \ {c} : at[e] = "Serving"`, 'unreached-premise'],
    [raw`LET Is(e, s) == at[e] = s IN Is(c, "serving") /\ Is(d, "Serving") => c = d`, 'unreached-premise'],
    [raw`\A e, f \in {x \in Clerk : at[x] = "Serving"} : e = f`, 'unreached-premise'],
    [raw`IF at[c] = "Serving" THEN c = d \/ at[d] # "serving" ELSE TRUE`, 'constant-condition'],
    [raw`at[c] = "serving" => {e \in Clerk : at[e] = "Serving"} \subseteq {c}`, 'constant-condition'],
    ['at[c] # "Error"', 'constant-condition'],
  ] as const;
  const cases = [
    ...typos,
    ...typos.map(([text]) => [text.replace(/"[A-Z]/, (start) => start.toLowerCase())]),
    [raw`at[c] # "away" => ~(at[c] = "serving" /\ at[d] = "serving" /\ c # d)`],
    [raw`at[c] = "away" \/ ~(at[c] = "serving" /\ at[d] = "serving" /\ c # d)`],
    ['at[c] = "error" => at[d] = "away"', 'constant-condition'],
    [raw`at[c] = "serving" => at[d] \in {"away", "queued", "serving", "error"}`],
    [raw`~(at[c] = "away" /\ at[c] = "queued")`],
    [raw`FALSE /\ at[c] = "gone" => c = d`],
  ];
  const lines = cases.map(([text]) => text);
  const body = lines.map((text) => raw`THEOREM Spec => [](\A c, d \in Clerk : ${text})`);
  const result = await proveFiles(desk(body.join('\n')));
  expect(result.verdict, result.message).toBe('proved');
  expect(waiversByLine(result, lines)).toEqual(cases);
});

it('tells an impossible action from one that is unreachable or switched off', async () => {
  const cases = [
    ['Queue(c)'],
    ['Go(c, "queue", "serving")', 'impossible-action'],
    [raw`Queue(c) /\ UNCHANGED at`, 'impossible-action'],
    ['Go(c, "error", "away")', 'never-enabled'],
    [raw`Lossy /\ Go(c, "lost", "away")`],
    [raw`Lossy /\ (Queue(c) \/ Serve(c))`],
    [raw`\E f \in Faulty : Go(f, "error", "away")`],
    [raw`(IF at[c] = "away" THEN 0 ELSE 1) < MaxCrashes /\ Queue(c)`],
    ['UNCHANGED at'],
    [raw`(IF at[c] = "away" THEN 0 ELSE 1) > 1 /\ Queue(c)`, 'never-enabled'],
  ] as const;
  const lines = cases.map(([text]) => text);
  const constants = raw`CONSTANTS Lossy, Faulty, MaxCrashes ASSUME Lossy = FALSE /\ Faulty \subseteq Clerk /\ Faulty = {} /\ MaxCrashes = 0`;
  const result = await proveFiles(
    desk(raw`${constants} Next == \E c \in Clerk : ${lines.map((text) => `(${text})`).join(' \\/\n')}
THEOREM Init /\ [][Next]_at => [](OneAtATime /\ NoError)`),
  );
  expect(result.theorems).toMatchObject([{ outcome: 'proved' }]);
  expect(waiversByLine(result, lines)).toEqual(cases);
  expect(result.unchecked?.[0]?.reason).toContain('`at[c] = from` (Desk.tla, line 7) is always false');
});

it.each([
  ['', 'unknown', [{ waiver: 'no-steps' }]],
  ['c # d =>', 'proved', []],
])('notices if the assumptions leave no clerk: "%s"', async (premise, verdict, unchecked) => {
  const files = desk(raw`CONSTANT Badge
ASSUME Badge \in [Clerk -> Nat] /\ \A c, d \in Clerk : ${premise} Badge[c] # Badge[d]
THEOREM Spec => []OneAtATime`);
  expect(await proveFiles(files)).toMatchObject({ verdict, unchecked });
});

it('doubts the premise of an action property, also with recorded strategies', async () => {
  const theorems = ['Serving', 'serving'].map(
    (value) => raw`THEOREM Spec => [][\A c \in Clerk : at'[c] = "${value}" => at[c] # "away"]_at`,
  );
  await withFiles(desk(theorems.join('\n')), async (root) => {
    const { unchecked } = await prove(root, { record: true });
    expect(unchecked).toMatchObject([{ waiver: 'unreached-premise' }]);
    expect((await prove(root)).unchecked).toEqual(unchecked);
  });
});

it('lists the doubts as unknown if the run stops before them', async () => {
  const controller = new AbortController();
  const options = { signal: controller.signal, onResult: () => controller.abort() };
  const { unchecked } = await proveFiles(desk('THEOREM Spec => []OneAtATime'), options);
  expect(unchecked).toMatchObject([{ kind: 'search', name: expect.stringContaining('vacuity') }]);
});

it('does not take an invariant that excludes errors for a type', async () => {
  const body = raw`VARIABLES n, errors
Count == n' = n + 1 /\ UNCHANGED errors
Fail == n < 0 /\ errors' = errors \cup {n} /\ UNCHANGED n
Handle == \E e \in errors : errors' = errors \ {e} /\ UNCHANGED n
THEOREM n = 0 /\ errors = {} /\ [][Count \/ Fail \/ Handle]_<<n, errors>> => [](n >= 0 /\ errors = {})`;
  expect(await proveFiles(moduleFile('M', body))).toMatchObject({
    verdict: 'proved',
    unchecked: [{ waiver: 'never-enabled' }, { waiver: 'never-enabled' }],
  });
});

it.each([
  ['n # 2', 'proved'],
  ['Avoids("error")', 'proved'],
  ['Avoids("eror")', 'unknown'],
])(
  'takes it for a result that the types exclude a value, unless it is misspelt: %s',
  async (claim, verdict) => {
    const body = raw`VARIABLES pc, n
TypeOK == pc \in {"idle", "busy"} /\ n \in 0..1
Avoids(label) == pc # label
Next == n' = 1 - n /\ pc' = IF n > 1 THEN "error" ELSE IF n = 0 THEN "busy" ELSE "idle"
THEOREM pc = "idle" /\ n = 0 /\ [][Next]_<<pc, n>> => [](TypeOK /\ (n + 1 = 2 => ${claim}))`;
    expect(await proveFiles(moduleFile('M', body), { deny: ['unreached-premise'] })).toMatchObject({
      verdict,
    });
  },
);

it.each([
  [raw`g \notin Guest`, [{ waiver: 'impossible-action', name: expect.stringContaining('Enter(g)') }]],
  [raw`g \in invited`, []],
  [raw`g \in invited /\ Open`, []],
  [raw`g \in invited /\ g \in Banned`, []],
  [raw`g \in invited /\ \E n \in 1..Spare : n > 0`, []],
])('needs no type invariant to refute the guard %s', async (guard, unchecked) => {
  const body = raw`CONSTANTS Guest, Banned
ASSUME Banned = {}
VARIABLES invited, inside
Open == FALSE
Spare == 0
Invite(g) == invited' = invited \cup {g} /\ UNCHANGED inside
Enter(g) == ${guard} /\ inside' = inside \cup {g} /\ UNCHANGED invited
Next == \E g \in Guest : Invite(g) \/ Enter(g)
THEOREM invited = {} /\ inside = {} /\ [][Next]_<<invited, inside>> => [](inside \subseteq invited)`;
  const verdict = unchecked.length === 0 ? 'proved' : 'unknown';
  expect(await proveFiles(moduleFile('Gate', body))).toMatchObject({ verdict, unchecked });
});

it.each([
  ['Guest == {"a", "b"}', raw`g \notin Guest`, true],
  ['Guest == {"a", "b"}', raw`g \in Guest`, false],
  ['Guest == {"a", "b"}', 'g = "c"', false],
  [raw`Guest == 1..3 Stranger(g) == g \notin Guest`, 'Stranger(g)', true],
  [raw`CONSTANT Guest Honest == Guest Faulty == Guest \ Honest`, raw`g \in Faulty`, false],
  ['CONSTANT Guest Honest == Guest', raw`g \notin Honest`, false],
  ['CONSTANTS Guest, Vip Extra == {}', raw`g \in Vip \cup Extra /\ g \notin Vip`, false],
  ['N == 1 Leader == 1 Guest == 1..N', 'g # Leader', false],
  ['N == 1 Leader == 1 Guest == 1..N', raw`\E n \in 1..N : n # Leader`, false],
  ['CONSTANT N F == 0 Guest == 1..N', raw`\E n \in 1..N : n > N - F`, false],
  ['CONSTANT N F == 0 Guest == 1..N', raw`\E n \in 1..N : n > N - F /\ n \notin 1..N`, true],
  ['CONSTANTS Guest, N', raw`LET F == 0 IN \E n \in 1..N : n > N - F`, false],
  ['CONSTANTS Guest, N Quota(g) == 0', raw`\E n \in 1..N : n <= Quota(g)`, false],
  ['CONSTANTS Guest, N Mode == "a"', raw`\E n \in 1..N : n <= IF Mode = "b" THEN N ELSE 0`, false],
  ['CONSTANTS Guest, N I == INSTANCE Spare WITH F <- 0', raw`\E n \in 1..N : I!IsSpare(n)`, false],
])('tells a switch from a contradiction: with %s, the guard %s', async (definitions, guard, isListed) => {
  const body = raw`${definitions}
VARIABLES invited, inside
Invite(g) == invited' = invited \cup {g} /\ UNCHANGED inside
Enter(g) == (${guard}) /\ g \in invited /\ inside' = inside \cup {g} /\ UNCHANGED invited
Next == \E g \in Guest : Invite(g) \/ Enter(g)
THEOREM invited = {} /\ inside = {} /\ [][Next]_<<invited, inside>> => [](inside \subseteq invited)`;
  const files = {
    ...moduleFile('Gate', body),
    ...moduleFile('Spare', 'CONSTANTS N, F IsSpare(n) == n > N - F'),
  };
  expect(await proveFiles(files)).toMatchObject({
    verdict: isListed ? 'unknown' : 'proved',
    unchecked: isListed ? [{ waiver: 'impossible-action' }] : [],
  });
});
