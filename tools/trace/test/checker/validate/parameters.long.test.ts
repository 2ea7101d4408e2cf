import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Run, synod, withFolder } from '../../synod.js';

/** Actions whose parameters range over sets that cannot be enumerated. */
const actions = {
  Go: "Go(x, y) == at # <<x, y>> /\\ at' = <<x, y>> /\\ UNCHANGED <<sum, store, sent>>",
  Add: "Add(n) == sum' = sum + n /\\ UNCHANGED <<at, store, sent>>",
  Put: "Put(k, v) == store' = [store EXCEPT ![k] = @ + v] /\\ UNCHANGED <<at, sum, sent>>",
  Send: "Send(m) == sent' = sent \\union {m} /\\ UNCHANGED <<at, sum, store>>",
};

interface Case {
  readonly next: string;
  readonly events: readonly object[];
  /** Additional definitions, placed before Next. */
  readonly definitions?: string;
  readonly header?: object;
}

async function validateCase({ next, events, definitions = '', header = {} }: Case): Promise<Run> {
  const text = `---- MODULE Many ----
EXTENDS Integers, Sequences
CONSTANT Keys
VARIABLES at, sum, store, sent
Init == at = <<0, 0>> /\\ sum = 5 /\\ store = [k \\in Keys |-> 0] /\\ sent = {}
${Object.values(actions).join('\n')}
Message == [type : {"ask"}, n : Nat] \\union [type : {"tell"}, n : Nat, to : Keys]
${definitions}
Next == ${next}
====
`;
  const lines = [{ trace: 1, spec: 'Many', ...header }, ...events];
  let run: Run | undefined;
  await withFolder(async (dir) => {
    writeFileSync(join(dir, 'Many.tla'), text);
    writeFileSync(join(dir, 'Many.cfg'), 'INIT Init\nNEXT Next\nCONSTANT Keys = {a, b, c}\n');
    writeFileSync(join(dir, 'log.ndjson'), lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
    run = await synod(['validate', 'log.ndjson', '--spec', 'Many.tla', '--allow', 'dropped-parameter'], {
      cwd: dir,
    });
  });
  return run as Run;
}

const go = '\\E x, y \\in Nat : Go(x, y)';
const add = '\\E n \\in Nat : Add(n)';
const put = '\\E k \\in Keys, v \\in Nat : Put(k, v)';
const third = "Third(n) == Len(at) > 2 /\\ sum' = n + at[3] /\\ UNCHANGED <<at, store, sent>>";
const send = '\\E m \\in Message : Send(m)';

describe('a trace whose parameters range over infinite sets', () => {
  it.each<[string, Case]>([
    ['passes parameters by position', { next: go, events: [{ action: 'Go', params: [3, 4] }] }],
    [
      'passes parameters by name, in any order',
      { next: go, events: [{ action: 'Go', params: { y: 4, x: 3 } }] },
    ],
    [
      'logs one parameter, and the state determines the other',
      { next: go, events: [{ action: 'Go', params: { y: 4 }, state: { at: [3, 4] } }] },
    ],
    [
      'logs no parameters, and the state determines both',
      { next: go, events: [{ action: 'Go', state: { at: [3, 4] } }] },
    ],
    ['logs only the state', { next: go, events: [{ state: { at: [3, 4] } }, { state: { at: [4, 4] } }] }],
    [
      'logs a sum from which the parameter can be inferred',
      { next: add, events: [{ action: 'Add', state: { sum: 12 } }] },
    ],
    [
      'logs a partial state from which a parameter can be inferred',
      { next: put, events: [{ action: 'Put', params: { k: 'b' }, state: { store: { b: 7 } } }] },
    ],
    [
      'has a parameter whose range depends on another parameter, through nested definitions',
      {
        definitions: 'Far(a, b) == a > 2 /\\ \\E c \\in {b} : Go(a, c)',
        next: '\\E x \\in Nat : \\E y \\in x..(x + 2000000) : Far(x, y)',
        events: [
          { action: 'Go', params: [3, 4] },
          { action: 'Far', params: [5, 2000005] },
        ],
      },
    ],
    [
      'has parameters bound by a tuple pattern',
      { next: '\\E <<x, y>> \\in Nat \\X Nat : Go(x, y)', events: [{ action: 'Go', params: [3, 4] }] },
    ],
    [
      'omits tuple-bound parameters, one of which is the key at which the other is stored',
      {
        next: '\\E <<k, v>> \\in Keys \\X (0..3) : Put(k, v)',
        events: [{ action: 'Put', state: { store: { b: 2 } } }],
      },
    ],
    [
      'passes a record that refers to a model value by name',
      { next: send, events: [{ action: 'Send', params: [{ type: 'tell', n: 3, to: 'a' }] }] },
    ],
    [
      'passes a set',
      {
        next: '\\E m \\in SUBSET Nat : Send(m)',
        events: [{ action: 'Send', params: [{ '#set': [1, 2000000] }] }],
      },
    ],
    [
      'passes a set of several model values',
      {
        next: '\\E m \\in SUBSET Keys : Send(m)',
        events: [{ action: 'Send', params: [{ '#set': ['a', 'c'] }] }],
      },
    ],
    [
      'has a string and a model value with the same name',
      {
        next: '\\E m \\in [type : {"a"}, n : Nat, to : Keys] : Send(m)',
        events: [{ action: 'Send', params: [{ type: 'a', n: 3, to: 'a' }] }],
      },
    ],
    [
      'has a set of functions on model values',
      {
        next: '\\E f \\in [{a} -> 0..2] : Send(f)',
        definitions: 'a == CHOOSE k \\in Keys : TRUE',
        events: [{ action: 'Send', state: { sent: { '#set': [{ a: 1 }] } } }],
      },
    ],
    [
      'logs only part of a function with an integer domain',
      {
        next: '\\E m \\in [0..3 -> 0..10] : Send(m)',
        events: [{ action: 'Send', params: [{ '#map': [[0, 7]] }] }],
      },
    ],
    [
      'omits an appended sequence element, then a parameter that can be inferred only if a guard holds',
      {
        definitions: `Log(n) == at' = Append(at, n) /\\ UNCHANGED <<sum, store, sent>>\n${third}`,
        next: '\\E n \\in Nat : Log(n) \\/ Third(n)',
        events: [
          { action: 'Log', state: { at: [0, 0, 4] } },
          { action: 'Third', state: { sum: 7 } },
        ],
      },
    ],
    [
      'has two processes',
      {
        next: `(${go}) \\/ (${add})`,
        header: { order: 'clock' },
        events: [
          { process: 'p', seq: 0, clock: { p: 1 }, action: 'Go', params: [1, 2] },
          { process: 'q', seq: 0, clock: { q: 1 }, action: 'Add', params: [4], state: { sum: 9 } },
        ],
      },
    ],
  ])('conforms if it %s', async (_, testCase) => {
    const { status, stdout, stderr } = await validateCase(testCase);
    expect(status, stdout + stderr).toBe(0);
  });

  it.each<[string, Case, readonly string[]]>([
    [
      'a value that is not in the set',
      { next: go, events: [{ action: 'Go', params: [3, -4] }] },
      ['not enabled in this state with these parameters', 'x, y \\in Nat', 'y: -4'],
    ],
    [
      'a value of another type',
      { next: go, events: [{ action: 'Go', params: [3, 'four'] }] },
      ['with these parameters', 'x, y \\in Nat', 'y: "four"'],
    ],
    [
      'a false guard',
      { next: go, events: [{ action: 'Go', params: [0, 0] }] },
      ['with these parameters', 'at # <<x, y>>'],
    ],
    [
      'an out-of-range record field',
      { next: send, events: [{ action: 'Send', params: [{ type: 'ask', n: -1 }] }] },
      ['with these parameters', 'm \\in Message'],
    ],
    [
      'an out-of-range value in a function with an integer domain',
      {
        next: '\\E m \\in [0..1 -> Nat] : Send(m)',
        events: [
          {
            action: 'Send',
            params: [
              {
                '#map': [
                  [0, 7],
                  [1, -1],
                ],
              },
            ],
          },
        ],
      },
      ['with these parameters', 'm \\in [0..1 -> Nat]'],
    ],
    [
      'a false guard that precedes the expression from which the parameter is inferred',
      {
        definitions: third,
        next: '\\E n \\in Nat : Third(n)',
        events: [{ action: 'Third', state: { sum: 7 } }],
      },
      ['Third does not lead from this state to the logged state'],
    ],
    [
      'a logged state that implies an out-of-range parameter',
      { next: add, events: [{ action: 'Add', state: { sum: 4 } }] },
      ['Add does not lead from this state to the logged state with any parameters', 'n: -1'],
    ],
    [
      'a wrong state after an enabled step',
      { next: go, events: [{ action: 'Go', params: [3, 4], state: { at: [3, 5] } }] },
      ['does not lead to the logged state', 'the trace has [3,5], the specification has <<3, 4>>'],
    ],
  ])('diverges because of %s, and the report explains it', async (_, testCase, expected) => {
    const { status, stdout, stderr } = await validateCase(testCase);
    for (const part of expected) expect(stdout + stderr).toContain(part);
    expect(status).toBe(1);
  });

  it.each<[string, Case, string]>([
    [
      'nothing determines a parameter',
      { next: go, events: [{ action: 'Go', params: { x: 3 } }] },
      'log.ndjson:2: y ranges over Nat, which is infinite: record it as a parameter, or record the resulting state',
    ],
    [
      'the set may be infinite',
      { next: '\\E n \\in {i \\in Nat : i < 3} : Add(n)', events: [{ action: 'Add' }] },
      'which may be infinite: record it',
    ],
    [
      'a record may have more fields than the trace gives',
      { next: send, events: [{ action: 'Send', params: [{ type: 'tell', n: 3 }] }] },
      'which is infinite: record its complete value',
    ],
    [
      'an integer exceeds 32 bits',
      { next: add, events: [{ action: 'Add', params: [1_700_000_000_000] }] },
      'log.ndjson:2: 1700000000000 does not fit in 32 bits',
    ],
  ])('is inconclusive if %s', async (_, testCase, expected) => {
    const { status, stderr } = await validateCase(testCase);
    expect(stderr).toContain(expected);
    expect(status).toBe(2);
  });
});

it("a step can be named after any enclosing definition, with that definition's arguments", async () => {
  const testCase = {
    definitions: 'Fill(n) == n > 0 /\\ Add(n)\nSpill(n) == Add(-n) /\\ n > 0\nTwice(n) == Fill(2 * n)',
    next: '\\E n \\in 1..3 : Fill(n) \\/ Spill(n) \\/ Twice(n)',
  };
  const events = [
    { action: 'Fill', params: { n: 2 }, state: { sum: 7 } },
    { action: 'Spill', params: { n: 1 }, state: { sum: 6 } },
    { action: 'Add', params: { n: -1 }, state: { sum: 5 } },
    { action: 'Fill', params: { n: 6 }, state: { sum: 11 } },
    { action: 'Twice', params: { n: 1 }, state: { sum: 13 } },
  ];
  expect((await validateCase({ ...testCase, events })).status).toBe(0);
  const { status, stdout } = await validateCase({
    ...testCase,
    events: [{ action: 'Fill', params: { n: 5 } }],
  });
  expect(stdout).toContain('Fill is enabled in this state, but not with these parameters');
  expect(status).toBe(1);
  const unknown = await validateCase({ ...testCase, events: [{ action: 'Pour' }] });
  expect(unknown.stderr).toContain('has no action Pour; its actions are Add, Fill, Spill, Twice');
});
