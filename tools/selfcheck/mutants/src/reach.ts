import { transcriptions } from '@synod/models/internal';
import type { AnyNode } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { definitions, moduleOf, type SourceFile } from './compiled-source.js';

/** The impact of mutating a definition: which parts of the specification can change. */
export interface Reach {
  /**
   * `steps`: states, transitions and refinement mappings. `constants`: only which constants are accepted. `operators`:
   * only the values of operators.
   */
  readonly what: 'steps' | 'constants' | 'operators';
  /** The definition and its transitive dependents, in the form `Voting!SafeAt`. */
  readonly definitions: readonly string[];
}

/**
 * Computes the impact of mutating each definition, from a dependency graph based on identifier names. Shadowed names can
 * only cause an overapproximation.
 */
export function analyzeImpact(files: readonly SourceFile[]): (definition: string) => Reach {
  const stepDefinitions = new Set<string>();
  const assumptions = new Set<string>();
  const users = new Map<string, Set<string>>();
  for (const file of files) {
    const imported = importedNames(file);
    const qualified = (name: string): string => imported.get(name) ?? `${moduleOf(file)}!${name}`;
    for (const { name, node, isSpecObject } of definitions(file)) {
      if (isSpecObject) {
        stepDefinitions.add(qualified(name));
        const used = namesIn(node, isPart('operators', 'invariants', 'assumptions'));
        for (const part of used) (part === 'constants' ? assumptions : stepDefinitions).add(qualified(part));
        for (const other of namesIn(node, isPart('operators', 'invariants')).difference(used))
          assumptions.add(qualified(other));
        continue;
      }
      for (const used of namesIn(node, () => false)) {
        users.set(qualified(used), (users.get(qualified(used)) ?? new Set()).add(qualified(name)));
      }
    }
  }
  return (definition) => {
    const dependents = new Set([definition]);
    // Iterating over a Set also visits the elements that are added during the iteration.
    for (const name of dependents) for (const user of users.get(name) ?? []) dependents.add(user);
    const reaches = (names: ReadonlySet<string>): boolean => !names.isDisjointFrom(dependents);
    const kind = reaches(stepDefinitions) ? 'steps' : reaches(assumptions) ? 'constants' : 'operators';
    return { what: kind, definitions: [...dependents] };
  };
}

/** Recognizes some properties of a specification object, or the variables that hold them. */
function isPart(...parts: readonly string[]): (node: AnyNode) => boolean {
  return (node) => {
    const name =
      node.type === 'Property' ? node.key : node.type === 'VariableDeclarator' ? node.id : undefined;
    return name?.type === 'Identifier' && parts.includes(name.name);
  };
}

/** Maps the names imported from other transcriptions (TypeScript ports of TLA+ modules) to their qualified names. */
function importedNames({ program }: SourceFile): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  for (const statement of program.body) {
    if (statement.type !== 'ImportDeclaration') continue;
    const source = String(statement.source.value);
    const [, siblingModule] = /^\.\.\/(\w+)\//.exec(source) ?? [];
    const from = transcriptions.find(
      ({ package: name, specification }) =>
        source === `@synod/${name}` || specification.name === siblingModule,
    );
    if (from === undefined) continue;
    for (const specifier of statement.specifiers) {
      const named = specifier.type === 'ImportSpecifier' ? specifier.imported : specifier.local;
      if (named.type === 'Identifier')
        names.set(specifier.local.name, `${from.specification.name}!${named.name}`);
    }
  }
  return names;
}

/** The identifiers in a definition, outside the excluded subtrees. */
function namesIn(definition: AnyNode, isExcluded: (node: AnyNode) => boolean): ReadonlySet<string> {
  const names = new Set<string>();
  fullAncestor(definition, (node, _, ancestors) => {
    if (node.type === 'Identifier' && !ancestors.some(isExcluded)) names.add(node.name);
  });
  return names;
}
