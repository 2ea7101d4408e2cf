import type { AnyNode } from 'acorn';
import { full } from 'acorn-walk';
import type { Definition, SourceFile } from '../compiled-source.js';
import type { Mutation } from './operator.js';

/** A mutation that applies to only one definition. `replace` must be the text of exactly one node in it. */
export interface SpecificMutation {
  readonly definition: string;
  readonly damage: string;
  readonly replace: string;
  readonly by: string;
  readonly to: string;
}

const acceptors = '[...k.Acceptor].map((a) => $set([a]))';
const singleAcceptorQuorum = {
  damage: 'a quorum replaced by one acceptor',
  replace: 'k.Quorum',
  by: acceptors,
  to: 'one acceptor',
};

const specificMutations: readonly SpecificMutation[] = [
  { definition: 'Voting!VoteFor', ...singleAcceptorQuorum },
  { definition: 'Voting!ChosenAt', ...singleAcceptorQuorum },
  { definition: 'Voting!NoneOtherChoosableAt', ...singleAcceptorQuorum },
  { definition: 'Paxos!Phase2a', ...singleAcceptorQuorum },
  { definition: 'MultiPaxos!Phase2a', ...singleAcceptorQuorum },
  { definition: 'ReplicatedLog!Phase2a', ...singleAcceptorQuorum },
  {
    definition: 'Consensus!Init',
    damage: 'another initial state',
    replace: 'set([])',
    by: "set([Symbol.for('v1')])",
    to: 'a value chosen',
  },
  {
    definition: 'Voting!Init',
    damage: 'another initial state',
    replace: 'set([])',
    by: "set([[0, Symbol.for('v1')]])",
    to: 'a vote',
  },
  {
    definition: 'Paxos!Init',
    damage: 'another initial state',
    replace: 'k.None',
    by: '[...k.Value][0]',
    to: 'a value',
  },
  {
    definition: 'Paxos!Init',
    damage: 'another initial state',
    replace: 'set([])',
    by: "set([{ type: '1a', bal: 0 }])",
    to: 'a message',
  },
];

/**
 * Returns the specific mutations of a definition.
 *
 * @throws Error if a text to replace does not occur exactly once, which means that the list above is out of date
 */
export function specificMutationsFor(
  file: SourceFile,
  definition: string,
  { node }: Definition,
  list: readonly SpecificMutation[] = specificMutations,
): readonly { readonly damage: string; readonly mutation: Mutation }[] {
  return list
    .filter((specific) => specific.definition === definition)
    .map(({ damage, replace, by, to }) => {
      const nodes = findNodes(node, (candidate) => file.textOf(candidate) === replace);
      const [only] = nodes;
      if (only === undefined || nodes.length > 1) {
        throw new Error(`expected one occurrence of ${replace} in ${definition}, found ${nodes.length}`);
      }
      return { damage, mutation: { node: only, text: by, from: replace, to } };
    });
}

function findNodes(definition: AnyNode, matches: (node: AnyNode) => boolean): readonly AnyNode[] {
  const nodes: AnyNode[] = [];
  full(definition, (node) => {
    if (matches(node)) nodes.push(node);
  });
  return nodes;
}
