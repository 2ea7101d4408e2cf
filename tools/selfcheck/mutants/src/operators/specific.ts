import type { AnyNode } from 'acorn';
import { full } from 'acorn-walk';
import type { Definition, SourceFile } from '../compiled-source.js';
import type { Mutation } from './operator.js';

/** A mutation that applies to only one definition. `find` must match exactly one of its AST nodes. */
export interface SpecificMutation {
  readonly definition: string;
  /** See `MutationOperator.name`. */
  readonly name: string;
  readonly find: string;
  readonly replacement: string;
  /** The text after the arrow in the mutant's id. */
  readonly to: string;
}

const acceptors = '[...k.Acceptor].map((a) => $set([a]))';
const singleAcceptorQuorum = {
  name: 'a quorum replaced by one acceptor',
  find: 'k.Quorum',
  replacement: acceptors,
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
    name: 'another initial state',
    find: 'set([])',
    replacement: "set([Symbol.for('v1')])",
    to: 'a value chosen',
  },
  {
    definition: 'Voting!Init',
    name: 'another initial state',
    find: 'set([])',
    replacement: "set([[0, Symbol.for('v1')]])",
    to: 'a vote',
  },
  {
    definition: 'Paxos!Init',
    name: 'another initial state',
    find: 'k.None',
    replacement: '[...k.Value][0]',
    to: 'a value',
  },
  {
    definition: 'Paxos!Init',
    name: 'another initial state',
    find: 'set([])',
    replacement: "set([{ type: '1a', bal: 0 }])",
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
): readonly { readonly name: string; readonly mutation: Mutation }[] {
  return list
    .filter((specific) => specific.definition === definition)
    .map(({ name, find, replacement, to }) => {
      const nodes = findNodes(node, (candidate) => file.textOf(candidate) === find);
      const [only] = nodes;
      if (only === undefined || nodes.length > 1) {
        throw new Error(`expected one occurrence of ${find} in ${definition}, found ${nodes.length}`);
      }
      return { name, mutation: { node: only, text: replacement, from: find, to } };
    });
}

function findNodes(definition: AnyNode, matches: (node: AnyNode) => boolean): readonly AnyNode[] {
  const nodes: AnyNode[] = [];
  full(definition, (node) => {
    if (matches(node)) nodes.push(node);
  });
  return nodes;
}
