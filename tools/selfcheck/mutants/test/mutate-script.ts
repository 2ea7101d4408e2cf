import { type AnyNode, parse } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { mutationOperators } from '../src/catalogue.js';
import type { Mutation, Site } from '../src/operators/operator.js';

const oppositeMethods = new Map([
  ['some', 'every'],
  ['every', 'some'],
]);

/** The catalogue knows quantifiers and updates only as the transcriptions write them. These are their plain forms. */
function* plainMutations({ node, text }: Site): Iterable<Mutation> {
  if (node.type === 'ObjectExpression')
    for (const field of node.properties)
      yield { node: field, text: '...{}', from: text(field), to: 'left out' };
  if (node.type === 'ArrayExpression')
    for (const item of node.elements)
      if (item) yield { node: item, text: '...[]', from: text(item), to: 'left out' };
  if (node.type === 'MemberExpression') {
    const other = oppositeMethods.get(text(node.property));
    if (other !== undefined) yield { node: node.property, text: other, from: text(node), to: other };
  }
}

/** Applies the mutation operators to JavaScript that uses the names of Paxos. */
export function mutantsOfScript(code: string): readonly { readonly name: string; readonly text: string }[] {
  const names = new Map<string, string>();
  const text = ({ start, end }: AnyNode): string => code.slice(start, end);
  const program = parse(code, { ecmaVersion: 2023, sourceType: 'module', locations: true });
  fullAncestor(program, (node, _, ancestors) => {
    const site = { module: 'Paxos', node, parent: ancestors.at(-2), ancestors, text };
    for (const mutate of [...mutationOperators.map((operator) => operator.mutate), plainMutations])
      for (const { node: target, text: replacement, from, to } of mutate(site))
        names.set(
          code.slice(0, target.start) + replacement + code.slice(target.end),
          `${target.loc?.start.line}: ${from} → ${to}`,
        );
  });
  return Array.from(names, ([mutated, name]) => ({ name, text: mutated }));
}
