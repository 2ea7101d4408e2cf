// Traces for ObservedPaxos with every kind of line and a violation of each rule, causal runs, observations, and restarts with `lastTerm`.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { importPackage, withScratch } from './clone.js';
import { type RaftSample, validateRaftTraces } from './raft-traces.js';
import type { Files } from './stored-data.js';

const encode = (lines: readonly object[]): string =>
  btoa(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));

/** Parses `Promise a 1; Propose p [1,"p"] x`. A parameter that does not start with a letter is JSON. */
function events(script: string): readonly object[] {
  return script.split(/;\s+/).map((line) => {
    const [action, ...words] = line.split(' ');
    return { action, params: words.map((word) => (/^[a-z]/i.test(word) ? word : JSON.parse(word))) };
  });
}

const header = (constants: object = {}): object => ({
  trace: 1,
  spec: 'ObservedPaxos',
  constants: { Acceptor: ['a', 'b', 'c'], ...constants },
});

const paxos = (script: string, constants?: object): string => encode([header(constants), ...events(script)]);

const proposed = 'Promise a 1; Promise b 1; Propose p 1 x';
const chosen = `${proposed}; Accept a 1 x; Accept b 1 x`;

/** After x is chosen, acceptor a promises ballot 2 with these named parameters. */
function report(action: string, params: object): string {
  const votes = 'PromiseAll a 1; PromiseAll b 1; Propose p 7 1 x; Accept a 7 1 x; Accept b 7 1 x';
  return encode([header(), ...events(votes), { action, params: { node: 'a', ballot: 2, ...params } }]);
}

const vote = { ballot: 1, value: 'x' };

/** The last line of each trace violates the rule. */
const violations = {
  Agreement: paxos('Accept a 1 x; Accept b 1 x; Accept b 2 y; Accept c 2 y', { Waived: ['WasProposed'] }),
  ChosenByQuorum: paxos(`${proposed}; Accept a 1 x; Decide p x`),
  WasRequested: paxos(`Request k y; ${proposed}`),
  OneValuePerBallot: paxos(`${proposed}; Propose p 1 y`),
  KeepsEarlierValue: paxos(`${chosen}; Promise a 2; Promise c 2; Propose q 2 y`),
  WasProposed: paxos(`${proposed}; Accept a 1 y`),
  KeepsPromise: paxos(`${proposed}; Promise a 2; Accept a 1 x`),
  FirstBallotIsLowest: paxos('Propose p 5 x; Promise a 4', { FirstBallot: 5 }),
  PromisesIncrease: paxos('PromiseAll a 2; PromiseAll a 1'),
  PromisedByQuorum: paxos('Promise a 1; Promise b 2; Promise c 2; Propose p 1 x'),
  ReportsHighestVote: report('Promise', { slot: 7, reported: null }),
};

function namedParameters(): string {
  const [slot, ballot, value] = [['group', 7], [1, 'p'], { put: { '#set': ['x', 'y'] } }];
  return encode([
    header(),
    { action: 'Request', params: { node: 'k', value } },
    { action: 'Promise', params: { node: 'a', slot, ballot } },
    { action: 'PromiseAll', params: { node: 'b', ballot } },
    { action: 'Propose', params: { node: 'p', slot, ballot, value } },
    ...['a', 'c'].map((node) => ({ action: 'Accept', params: { node, slot, ballot, value } })),
    { action: 'Decide', params: { node: 'p', slot, value } },
  ]);
}

/** The promise of one group does not bind the other. */
function groups(): string {
  return encode([
    header(),
    { action: 'PromiseAll', params: { node: 'a', group: 'users', ballot: 2 } },
    { action: 'PromiseAll', params: { node: 'a', group: 'orders', ballot: 1 } },
  ]);
}

/** Two groups decide one slot: the first decides x. */
function handover(OneLog: boolean, second: string): string {
  const lines = ['x', second].flatMap((value, group) => {
    const params = { node: 'a', group, slot: 1, value };
    const votes = ['Propose', 'Accept'].map((action) => ({ action, params: { ...params, ballot: 1 } }));
    return [...votes, { action: 'Decide', params }];
  });
  return encode([header({ OneLog, FirstBallot: 1, Quorum: [['a']] }), ...lines]);
}

/** Records each step as a process of its own. The later ones have heard of the first, and the last of `heard` steps. */
function recordCausalRun(root: string, fields: object, script: string, heard: number): Promise<string> {
  return withScratch(async ({ dir }) => {
    const { openRecorder } = await importPackage(root, 'recorder');
    const options = { header: { trace: 1, spec: 'Paxos', ...fields, order: 'causal' } } as const;
    const lines = events(script).flatMap((event, i, all) => {
      const file = join(dir, `p${i}.ndjson`);
      const { recorder } = openRecorder(file, { ...options, process: `p${i}` });
      const causes = i === all.length - 1 ? heard : Math.min(i, 1);
      for (let cause = 0; cause < causes; cause++) recorder.receive({ [`p${cause}`]: 1 });
      recorder.record(event);
      recorder.close();
      return readFileSync(file, 'utf8')
        .trim()
        .split('\n')
        .slice(i === 0 ? 0 : 1);
    });
    return btoa(`${lines.join('\n')}\n`);
  });
}

/** The proposer has heard of both promises, or of only one. With "clock", all of these would conform. */
async function causalTraces(root: string): Promise<Files> {
  const model = { model: 'MCPaxosTiny' };
  const steps = 'Phase1a 0; Phase1b a1; Phase1b a2; Phase2a 0 v1';
  return {
    'causal-heard': await recordCausalRun(root, model, steps, 3),
    'causal-unheard': await recordCausalRun(root, model, steps, 2),
    'causal-kit-heard': await recordCausalRun(root, header(), proposed, 2),
    'causal-kit-unheard': await recordCausalRun(root, header(), proposed, 1),
  };
}

const newMembers = (voter: string): string =>
  paxos(`Configure a 8 ["a","d","e"]; Propose a 8 1 x; Accept a 8 1 x; Accept ${voter} 8 1 x; Decide a 8 x`, {
    FirstBallot: 1,
  });

/** A decision with `"step": false` cannot stand in for a missing vote. */
function observation(votes: string): string {
  return encode([
    { trace: 1, spec: 'Paxos', model: 'MCPaxosTiny' },
    ...events(`Phase1a 0; Phase1b a1; Phase1b a2; Phase2a 0 v1; ${votes}`),
    { step: false, derived: { chosen: { '#set': ['v1'] } } },
  ]);
}

/** Server b has replaced a buffered entry of term 1, and the commit needs its entry of term 2. */
function restart(lastTerm: number): string {
  return encode([
    { trace: 1, spec: 'ObservedRaft', order: 'total', constants: { Voters: ['a', 'b', 'c'] } },
    ...events(`Vote a a 1; Vote b a 1; Vote c c 2; Vote a c 2; Store c 1 2 new; Buffer b 1 [[1,"old"]];
      Enter b 2; Buffer b 1 [[2,"new"]]; Restart b 2 None 1 ${lastTerm}; Commit c 1`),
  ]);
}

export async function writePaxosSample(root: string): Promise<RaftSample> {
  const traces = {
    ...violations,
    'named-parameters': namedParameters(),
    'reported-vote': report('Promise', { slot: 7, reported: vote }),
    'reported-slots': report('PromiseAll', { reported: [{ slot: 7, ...vote }] }),
    'reported-from': report('PromiseAll', { reported: [], from: 8 }),
    'reported-to': report('PromiseAll', { reported: [], to: 6 }),
    groups: groups(),
    GroupsAgree: handover(true, 'y'),
    'one-log': handover(true, 'x'),
    'separate-logs': handover(false, 'y'),
    ...(await causalTraces(root)),
    'new-members': newMembers('d'),
    'old-members': newMembers('b'),
    'single-decree': paxos(`Request k x; ${chosen}; Decide p x`),
    slots: paxos(`Request k x; PromiseAll a 1; Promise b 7 1; Propose p 7 1 x; Accept a 7 1 x; Accept c 7 1 x;
      Decide p 7 x`),
    'listed-quorums': paxos('Promise b 1; Propose p 1 x; Accept b 1 x; Decide p x', { Quorum: [['b']] }),
    'flexible-quorums': paxos(`Promise c 1; ${proposed}; Accept a 1 x; Decide p x`, {
      Quorum1: 3,
      Quorum2: 1,
    }),
    'first-ballot-and-no-op': paxos('Request k x; Propose p 5 nop', { FirstBallot: 5, NoOp: ['nop'] }),
    'waived-rule': paxos('Promise a 2; Promise a 1', { Waived: ['PromisesIncrease'] }),
    'observation-holds': observation('Phase2b a1; Phase2b a2'),
    'observation-is-early': observation('Phase2b a1'),
    'replaced-write-survives': restart(1),
    'latest-write-survives': restart(2),
  };
  const files = Object.fromEntries(Object.entries(traces).map(([name, text]) => [`${name}.ndjson`, text]));
  return { files, results: await validateRaftTraces(root, files) };
}
