// Model-checks ObservedPaxos.tla, ObservedRaft.tla and ObservedLog.tla. specs/README.md describes the models and lists the results.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compileModel, exploreEngine } from '@synod/compiler';
import { loadSpecification } from '@synod/compiler/node/internal';
import { parseConfig } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { root } from '../root.js';

/** A model, and the lines that override its cfg file. */
type Variant = readonly [model: string, overrides: string];

const orderly = 'NEXT OrderlyNext';
const buffered = 'AppendOnlyStep <- DurableAppendOnlyStep NEXT BufferedNext';
const uncovered = 'Covered <- Uncovered';
const fourServers = 'Server = {s1, s2, s3, s4} Voters = {s1, s2, s3, s4} MaxTerm = 3 Mistakes <- Stale';
const constrained = 'ACTION_CONSTRAINT NoWastedVotes';

/** Each with its number of states. */
const smallModels: readonly (readonly [...Variant, number])[] = [
  ['MCObservedRaft', uncovered, 22_180],
  ['MCObservedRaft', buffered, 9343],
  ['MCObservedRaftQueue', '', 1778],
  ['MCObservedRaftMembers', '', 918],
  ['MCObservedRaft', `Quorums <- Flexible ${orderly}`, 957],
  ['MCObservedRaft', 'Server = {s1, s2} Voters = {s1}', 1853],
  ['MCObservedLog', '', 65_911],
  ['MCRaftObserved', '', 43_144],
  ['MCObservedPaxos', '', 9856],
  ['MCObservedPaxosMembers', '', 9856],
  ['MCPaxosObserved', '', 3921],
];

const largeModels: typeof smallModels = [
  ['MCObservedRaft', '', 66_351],
  ['MCObservedRaft', `MaxLen = 2 ${uncovered} ${orderly}`, 11_923],
  ['MCObservedRaft', `MaxTerm = 3 ${uncovered} ${buffered}`, 245_042],
  [
    'MCObservedRaft',
    `Server = {s1, s2, s3, s4} Voters = {s1, s2, s3, s4} Quorums <- Flexible ${orderly}`,
    18_958,
  ],
  ['MCObservedRaft', `MaxTerm = 4 ${uncovered} ${orderly}`, 400_802],
  ['MCObservedRaftMembers', fourServers, 327_195],
  ['MCRaftObserved', `MaxLen = 2 ${constrained}`, 108_408],
  ['MCRaftObserved', `Term = {1, 2, 3} ${constrained}`, 582_687],
  ['MCPaxosObserved', 'Ballot = {0, 1, 2}', 185_369],
];

/** Each with a property that fails without the rule. */
const mutants: readonly (readonly [...Variant, string])[] = [
  ['MCObservedRaft', 'TermNeverDecreases <- Off2', 'OneLeaderPerTerm'],
  ['MCObservedRaft', 'OneVotePerTerm <- Off3', 'OneLeaderPerTerm'],
  ['MCObservedRaft', 'PersistentState <- Off4', 'OneLeaderPerTerm'],
  ['MCObservedRaft', `ElectionRestriction <- Off4 ${orderly}`, 'LeadersAreComplete'],
  ['MCObservedRaft', `LeaderHasMajority <- Off1 Command = {x, y} ${orderly}`, 'LogsMatch'],
  ['MCObservedRaft', `LogMatching <- Off1 Command = {x, y} ${orderly}`, 'LogsMatch'],
  ['MCObservedRaft', `LeaderAppendOnly <- Off2 ${orderly}`, 'LeadersOnlyAppend'],
  ['MCObservedRaft', `TruncatesOnlyConflicts <- Off2 ${orderly}`, 'LeadersAreComplete'],
  ['MCObservedRaft', `CommitRule <- Off1 ${orderly}`, 'LeadersAreComplete'],
  ['MCObservedRaft', `CommitRule <- CountsAll MaxTerm = 4 ${uncovered} ${orderly}`, 'StateMachinesAgree'],
  ['MCObservedRaft', `RejectsStaleLeader <- Off2 ${orderly}`, 'LeadersOnlyAppend'],
  ['MCObservedRaftMembers', `RevertsOnTruncation <- Off3 ${fourServers}`, 'LeadersAreComplete'],
  ['MCObservedLog', 'DecidedOnMajority <- Off2', 'DecisionsAreFinal'],
  ['MCObservedLog', 'DecidedEntrySurvives <- Off1', 'DecisionsAreFinal'],
  ['MCObservedLog', 'ConfigurationAgreement <- Off2', 'DecisionsAreFinal'],
];

/** These are small enough for CI. */
const smallMutants: typeof mutants = [
  ['MCObservedRaftMembers', 'VotersAgree <- Off3', 'LeadersAreComplete'],
  ['MCObservedRaftMembers', 'OneChangeAtATime <- Off2 MaxTerm = 3', 'LeadersAreComplete'],
  ['MCObservedRaftMembers', 'KeepsConfiguration <- Off2', 'LeadersAreComplete'],
  ['MCObservedRaftMembers', `CommitsBeforeChange <- Off3 MaxLen = 1 ${fourServers}`, 'LeadersAreComplete'],
  ...['OneValuePerBallot', 'KeepsEarlierValue', 'WasProposed', 'KeepsPromise'].map(
    (rule) => ['MCObservedPaxosMembers', `Waived = {"Agreement", "${rule}"}`, 'OneChosen'] as const,
  ),
  ['MCObservedPaxosChange', 'Waived = {"Agreement", "KeepsAcceptors"}', 'OneChosen'],
  ['MCObservedPaxosMembers', 'Waived = {"VotesIncrease"}', 'ImplementsVotingSafe'],
  ['MCObservedPaxosMembers', 'ImplementsVotingSafe <- ImplementsVoting', 'ImplementsVotingSafe'],
];

/** Only `npm run trials` runs the large models and the mutants. */
const checksAll = process.env['SYNOD_MODELS'] === 'all';

async function explore([model, overrides]: Variant, property?: string) {
  const file = join(root, 'specs', model);
  const { modules } = await loadSpecification(`${file}.tla`);
  const base = parseConfig(readFileSync(`${file}.cfg`, 'utf8'), `${model}.cfg`);
  const changes = parseConfig(`CONSTANTS ${overrides}`, 'overrides');
  const isChecked = (name: string): boolean => name === (property ?? name);
  const config = {
    ...base,
    constants: { ...base.constants, ...changes.constants },
    substitutions: [...base.substitutions, ...changes.substitutions],
    next: changes.next ?? base.next,
    actionConstraints: changes.actionConstraints,
    invariants: base.invariants.filter(isChecked),
    properties: base.properties.filter(isChecked),
  };
  const { engine } = compileModel({ modules, root: model, config });
  // A mutant waives a rule that the proof assumes.
  return exploreEngine(property === undefined ? engine : { ...engine, assumptions: [] });
}

describe('the models of the observed specifications', { timeout: 1_800_000 }, () => {
  it.each([...smallModels, ...(checksAll ? largeModels : [])])(
    '%s %s has no violation in %i states',
    async (model, overrides, distinct) => {
      expect(await explore([model, overrides])).toMatchObject({ ending: { type: 'complete' }, distinct });
    },
  );

  it.each([...smallMutants, ...(checksAll ? mutants : [])])(
    '%s with %s violates %s',
    async (model, overrides, name) => {
      const { ending } = await explore([model, overrides], name);
      expect(ending).toMatchObject({ name });
    },
  );
});
