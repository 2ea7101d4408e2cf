import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { compareTree, type Edit, problemsWith, withTree } from './support.js';

const paxos = 'specs/Paxos.tla';
const phase2b = 'packages/paxos/src/Phase2b.ts';
const index = 'packages/paxos/src/index.ts';
const tag = '@spec Paxos!Phase2b';

describe('a TLA+ definition without a valid TypeScript counterpart', () => {
  it.each<[string, readonly Edit[], readonly string[]]>([
    [
      'the function is missing',
      [{ file: 'packages/paxos/src/Send.ts', from: /\/\*\*[^]*/, to: '' }],
      [
        'specs/Paxos.tla:67: Send has no counterpart in packages/paxos; add an exported function of that name tagged "@spec Paxos!Send", or an exception in packages/quotes/src/exceptions.ts',
      ],
    ],
    [
      'the function has a different name',
      [
        { file: phase2b, from: 'const Phase2b', to: 'const Phase2B' },
        { file: index, from: 'Phase2b }', to: 'Phase2B }' },
      ],
      [`${phase2b}:9: Phase2B transcribes Paxos!Phase2b, so it must have the same name`],
    ],
    [
      'the function has no @spec tag',
      [{ file: phase2b, from: tag, to: '' }],
      [`specs/Paxos.tla:114: Phase2b has no counterpart; is "${tag}" missing at ${phase2b}:9?`],
    ],
    [
      'the package does not export it',
      [{ file: index, from: '{ Phase2b }', to: '{}' }],
      [`${phase2b}:9: Phase2b transcribes Paxos!Phase2b, but packages/paxos/src/index.ts does not export it`],
    ],
    [
      'the module has a new definition',
      [{ file: paxos, from: 'Send(m) ==', to: 'Quiet == msgs = {}\n\nSend(m) ==' }],
      [
        'specs/Paxos.tla:67: Quiet has no counterpart in packages/paxos; add an exported function of that name tagged "@spec Paxos!Quiet", or an exception in packages/quotes/src/exceptions.ts',
      ],
    ],
    [
      'a variable has no field',
      [{ file: 'packages/consensus/src/state.ts', from: / *\/\*\* The values that have[^]*/, to: '};\n' }],
      [
        'specs/Consensus.tla:19: chosen has no counterpart in packages/consensus; add a field of that name tagged "@spec Consensus!chosen", or an exception in packages/quotes/src/exceptions.ts',
      ],
    ],
    [
      'a variable is transcribed as a function',
      [
        { file: 'packages/consensus/src/state.ts', from: ' @spec Consensus!chosen', to: '' },
        {
          file: 'packages/consensus/src/index.ts',
          from: /^/,
          to: '/** @spec Consensus!chosen */\nexport const chosen = (): undefined => undefined;\n',
        },
      ],
      [
        'packages/consensus/src/index.ts:2: Consensus!chosen is the variable at specs/Consensus.tla:19, so its counterpart must be a field of a type',
      ],
    ],
  ])('%s', async (_, edits, expected) => {
    expect(await problemsWith(edits)).toEqual(expected);
  });
});

describe('mismatched parameters', () => {
  it.each<[string, Edit, string]>([
    [
      'with a different name in the TypeScript code',
      { file: phase2b, from: 's: State, a: Acceptor', to: 's: State, acceptor: Acceptor' },
      `${phase2b}:9: Phase2b has the parameters (s, acceptor), but specs/Paxos.tla:114 has (a); expected k and s first, then the TLA+ parameters`,
    ],
    [
      'in a different order in the specification',
      { file: 'specs/Voting.tla', from: 'ShowsSafeAt(Q, b, v) ==', to: 'ShowsSafeAt(b, Q, v) ==' },
      'packages/voting/src/safety.ts:34: ShowsSafeAt has the parameters (k, s, Q, b, v), but specs/Voting.tla:132 has (b, Q, v); expected k and s first, then the TLA+ parameters',
    ],
    [
      'that the specification does not have',
      { file: 'packages/consensus/src/definitions.ts', from: 'function* ()', to: 'function* (v?: Value)' },
      'packages/consensus/src/definitions.ts:13: Init has the parameters (v), but specs/Consensus.tla:24 has no parameters; expected k and s first, then the TLA+ parameters',
    ],
    [
      'before the constants and the state',
      { file: phase2b, from: 's: State, a: Acceptor', to: 'a: Acceptor, s: State' },
      `${phase2b}:9: Phase2b has the parameters (a, s), but specs/Paxos.tla:114 has (a); expected k and s first, then the TLA+ parameters`,
    ],
    [
      'with the state before the constants',
      {
        file: 'packages/paxos/src/Inv.ts',
        from: '(k: Constants, s: State)',
        to: '(s: State, k: Constants)',
      },
      'packages/paxos/src/Inv.ts:10: Inv has the parameters (s, k), but specs/Paxos.tla:146 has no parameters; expected k and s first, then the TLA+ parameters',
    ],
  ])('%s', async (_, edit, expected) => {
    expect(await problemsWith([edit])).toEqual([expected]);
  });
});

describe('an invalid @spec tag', () => {
  const init = 'packages/paxos/src/Init.ts';
  /** Appends a tag to the file, without moving the existing ones. */
  const added = (text: string): readonly Edit[] => [{ file: init, from: /$/, to: text }];
  const lastLine = 16;

  it.each<[string, string, string]>([
    [
      'that refers to a module that is not transcribed',
      '/** @spec Paxso!Init */\nexport function other() {}\n',
      '"@spec Paxso!Init" refers to the module Paxso, which no package transcribes',
    ],
    [
      'that refers to a name that the module does not define',
      '/** @spec Paxos!Phase2c */\nexport function other() {}\n',
      '"@spec Paxos!Phase2c" cannot be resolved: Paxos does not define Phase2c',
    ],
    [
      'that refers to a module that another package transcribes',
      '/** @spec Voting!Init */\nexport function other() {}\n',
      '"@spec Voting!Init" is in packages/paxos, which transcribes Paxos',
    ],
    [
      'without a module',
      '/** @spec Init */\nexport function other() {}\n',
      '"@spec Init" is not of the form Module!Name',
    ],
    [
      'on an unexported function',
      '/** @spec Paxos!vars */\nfunction other() {}\n',
      '"@spec Paxos!vars" is not in a doc comment directly above an exported function or type, or a field of one',
    ],
    [
      'in a line comment',
      '// @spec Paxos!vars\nexport function other() {}\n',
      '"@spec Paxos!vars" is not in a doc comment directly above an exported function or type, or a field of one',
    ],
    [
      'in a plain block comment',
      '/* @spec Paxos!vars */\nexport function other() {}\n',
      '"@spec Paxos!vars" is not in a doc comment directly above an exported function or type, or a field of one',
    ],
    [
      'that is a duplicate',
      '/** @spec Paxos!Init */\nexport function Init2() {}\n',
      `Init2 transcribes Paxos!Init, but so does Init at ${init}:7`,
    ],
  ])('%s', async (_, text, expected) => {
    const problems = await problemsWith(added(text));
    expect(problems).toHaveLength(1);
    expect(problems[0]?.replace(/:\d+: /, ' ')).toBe(`${init} ${expected}`);
    expect(Number(/:(\d+): /.exec(problems[0] ?? '')?.[1])).toBeGreaterThanOrEqual(lastLine - 1);
  });

  it('is ignored in a test file', async () => {
    const problems = await withTree([], async (tree) => {
      writeFileSync(join(tree, 'packages/paxos/src/Init.test.ts'), '/** @spec Nowhere */ const x = (\n');
      return (await compareTree(tree)).problems;
    });
    expect(problems).toEqual([]);
  });
});
