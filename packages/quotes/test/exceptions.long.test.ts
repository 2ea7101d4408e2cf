import { describe, expect, it } from 'vitest';
import { type Exception, exceptions } from '../src/exceptions.js';
import { problemsWith } from './support.js';

const exceptionsFile = 'packages/quotes/src/exceptions.ts';
const removalHint = `remove its exception from ${exceptionsFile}`;

const withException = (exception: Exception): readonly Exception[] => [...exceptions, exception];
const none = (...definitions: string[]): Exception => ({
  type: 'none',
  definitions,
  reason: 'for this test',
});

describe('the list of exceptions', () => {
  it('is minimal: with an empty list, each exempted definition is reported once', async () => {
    const keys = exceptions.flatMap(({ definitions }) => definitions);
    const problems = await problemsWith([], [], true);
    const isReported = (key: string): boolean => {
      const [module, name] = key.split('!');
      const pattern = new RegExp(
        `^specs/${module}\\.tla:.*\\b${name}\\b|: \\w+ (?:transcribes|claims) ${key}\\b`,
      );
      return problems.some((text) => pattern.test(text));
    };
    expect(keys.filter((key) => !isReported(key))).toEqual([]);
    expect(problems).toHaveLength(keys.length);
  });

  it('gives a reason for each entry', () => {
    expect(exceptions.filter(({ reason }) => reason.length < 20)).toEqual([]);
  });
});

// An exception exempts a TLA+ definition from having one TypeScript counterpart of the same name. Its type is "none" (no
// counterpart), "names" (counterparts with other names) or "taken over" (copied unchanged from another module).
describe('an exception', () => {
  it('is reported if the definition has a counterpart', async () => {
    expect(await problemsWith([], withException(none('Paxos!Send')))).toEqual([
      `specs/Paxos.tla:67: Send at packages/paxos/src/Send.ts:7 transcribes this definition: ${removalHint}`,
    ]);
  });

  it('is reported when the definition gains a counterpart', async () => {
    const to = '/** @spec Paxos!vars */\nexport function vars() {}\n';
    const problems = await problemsWith([{ file: 'packages/paxos/src/index.ts', from: /^/, to }]);
    expect(problems).toEqual([
      `specs/Paxos.tla:55: vars at packages/paxos/src/index.ts:2 transcribes this definition: ${removalHint}`,
    ]);
  });

  it('is reported if no module has the definition', async () => {
    expect(await problemsWith([], withException(none('Paxos!Gone', 'Raft!Init')))).toEqual([
      `${exceptionsFile}:1: exception for Paxos!Gone, which no module defines`,
      `${exceptionsFile}:1: exception for Raft!Init, which no module defines`,
    ]);
  });

  it('is reported if it is a duplicate', async () => {
    expect(await problemsWith([], withException(none('Paxos!vars')))).toEqual([
      `${exceptionsFile}:1: duplicate exception for Paxos!vars`,
    ]);
  });

  it('of type "names" is reported if there is a single counterpart with the right name', async () => {
    const names: Exception = { type: 'names', definitions: ['Paxos!Send'], names: ['Send'], reason: 'none' };
    expect(await problemsWith([], withException(names))).toEqual([
      `specs/Paxos.tla:67: Send has a single counterpart with the same name: ${removalHint}`,
    ]);
  });

  it('of type "names" requires exactly the listed names', async () => {
    const file = 'packages/paxos/src/TypeOK.ts';
    const problems = await problemsWith([
      { file, from: 'const isMessage', to: 'const messageOK' },
      { file: 'packages/paxos/src/index.ts', from: 'isMessage', to: 'messageOK' },
    ]);
    expect(problems).toEqual([
      'specs/Paxos.tla:37: Message has no counterpart isMessage in packages/paxos',
      `${file}:8: messageOK transcribes Paxos!Message, so it must have the same name`,
    ]);
  });

  it('of type "names" requires one counterpart to quote the definition', async () => {
    const problems = await problemsWith([
      { file: 'packages/paxos/src/TypeOK.ts', from: ' @spec Paxos!Message', to: '' },
    ]);
    expect(problems).toEqual([
      'specs/Paxos.tla:37: Message has no counterpart isMessage in packages/paxos',
      'specs/Paxos.tla:37: no counterpart of Message quotes the definition in its comments',
    ]);
  });

  it('of type "taken over" requires identical text', async () => {
    const edit = { file: 'specs/Paxos.tla', from: 'Ballot \\subseteq Nat', to: 'Ballot \\subseteq Int' };
    expect(await problemsWith([edit])).toEqual([
      'specs/Paxos.tla:27: Paxos!BallotAssumption is listed as identical to Voting!BallotAssumption, but has "Ballot \\subseteq Int" where specs/Voting.tla:37 has "Ballot \\subseteq Nat"',
    ]);
  });

  it('of type "names" requires the counterparts to be exported', async () => {
    const edit = { file: 'packages/paxos/src/index.ts', from: 'isMessage, ', to: '' };
    expect(await problemsWith([edit])).toEqual([
      'packages/paxos/src/TypeOK.ts:8: isMessage transcribes Paxos!Message, but packages/paxos/src/index.ts does not export it',
    ]);
  });

  it('of type "taken over" requires the same kind of definition', async () => {
    const from: Exception = {
      type: 'taken over',
      definitions: ['Paxos!votes'],
      from: 'Voting',
      reason: 'none',
    };
    const edit = { file: 'packages/paxos/src/votes.ts', from: ' @spec Paxos!votes', to: '' };
    expect(await problemsWith([edit], [...exceptions, from])).toEqual([
      'specs/Paxos.tla:134: Paxos!votes is listed as identical to Voting!votes, but there is no such definition',
    ]);
  });

  it('of type "taken over" requires the other definition to exist', async () => {
    const from: Exception = {
      type: 'taken over',
      definitions: ['Paxos!vars'],
      from: 'Voting',
      reason: 'none',
    };
    const others = exceptions.map((exception) => ({
      ...exception,
      definitions: exception.definitions.filter((definition) => definition !== 'Paxos!vars'),
    }));
    expect(await problemsWith([], [...others, from])).toEqual([
      'specs/Paxos.tla:55: Paxos!vars is listed as identical to Voting!vars, but there is no such definition',
    ]);
  });
});
