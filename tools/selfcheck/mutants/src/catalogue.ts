import { transcribedPackages } from '@synod/models/internal';
import type { AnyNode } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { definitions, moduleOf, type SourceFile, sourceFiles } from './compiled-source.js';
import type { Mutant } from './mutant.js';
import { comparisonOperators } from './operators/comparison.js';
import { effectOperators } from './operators/effect.js';
import { logicOperators } from './operators/logic.js';
import { isFunction, type Mutation, type MutationOperator } from './operators/operator.js';
import { setOperators } from './operators/set.js';
import { specificMutationsFor } from './operators/specific.js';
import { analyzeImpact, type Reach } from './reach.js';

/**
 * Lists all mutants of the transcriptions (the TypeScript versions of the TLA+ modules). Applies every mutation operator
 * at every matching site, and adds the definition-specific mutations. The mutants are ordered by module, file and position.
 *
 * @throws InputError if a transcription has not been built
 */
export async function catalogue(): Promise<readonly Mutant[]> {
  const files = (await Promise.all(transcribedPackages.map(sourceFiles))).flat();
  const impactOf = analyzeImpact(files);
  return withUniqueIds(files.flatMap((file) => mutantsOf(file, impactOf)));
}

function mutantsOf(file: SourceFile, impactOf: (definition: string) => Reach): readonly Mutant[] {
  const module = moduleOf(file);
  const mutants: Mutant[] = [];
  const texts = new Set<string>();
  const add = (definition: string, operatorName: string, mutation: Mutation): void => {
    const id = `${module}!${definition}`;
    const mutant = createMutant(file, id, operatorName, mutation, impactOf(id));
    const { start, end, text } = mutant.change;
    const result = (file.text.slice(0, start) + text.trim() + file.text.slice(end)).replace(/\s+/g, '');
    if (texts.has(result)) return;
    texts.add(result);
    mutants.push(mutant);
  };

  for (const definition of definitions(file)) {
    const { name } = definition;
    for (const { name: operatorName, mutation } of specificMutationsFor(
      file,
      `${module}!${name}`,
      definition,
    )) {
      add(name, operatorName, mutation);
    }
    fullAncestor(definition.node, (node, _, ancestors) => {
      if (!ancestors.some(isFunction)) return;
      const site = {
        module,
        node,
        parent: ancestors.at(-2),
        ancestors,
        text: (part: AnyNode) => file.textOf(part),
      };
      for (const operator of mutationOperators) {
        for (const mutation of operator.mutate(site)) add(name, operator.name, mutation);
      }
    });
  }
  return mutants.toSorted((left, right) => left.change.start - right.change.start);
}

function createMutant(
  file: SourceFile,
  definition: string,
  operatorName: string,
  { node, text, from, to }: Mutation,
  impact: Reach,
): Mutant {
  const { line, conjunct } = file.origin(node.start);
  // Preserve the number of lines, so that the source map stays valid for the code that follows.
  const before = file.text.slice(node.start, node.end);
  const lines = before.split('\n').length - 1;
  return {
    id: `${definition}:${abbreviate(from)}→${abbreviate(to)}`,
    definition,
    damage: operatorName,
    transcription: file.transcription,
    file: file.file,
    change: { start: node.start, end: node.end, before, text: text + '\n'.repeat(lines) },
    original: file.textOf(node),
    mutated: text.replaceAll('$', ''),
    source: { file: `packages/${file.transcription}/src/${file.file.replace(/js$/, 'ts')}`, line },
    conjunct,
    reach: impact,
  };
}

/** Abbreviates code for an id: removes spaces around punctuation, and elides the middle of a long text. */
function abbreviate(text: string): string {
  const compact = text.replace(/\s*([^\w\s.'$]+)\s*/g, '$1').replace(/\$/g, '');
  return compact.length <= 60 ? compact : `${compact.slice(0, 36)}…${compact.slice(-20)}`;
}

/** Makes ids unique by appending `#2`, `#3` and so on to duplicates. */
function withUniqueIds(mutants: readonly Mutant[]): readonly Mutant[] {
  const counts = new Map<string, number>();
  return mutants.map((mutant) => {
    const count = (counts.get(mutant.id) ?? 0) + 1;
    counts.set(mutant.id, count);
    return count === 1 ? mutant : { ...mutant, id: `${mutant.id}#${count}` };
  });
}

/** All mutation operators. If two produce the same code, the mutant is attributed to the first. */
export const mutationOperators: readonly MutationOperator[] = [
  ...effectOperators,
  ...comparisonOperators,
  ...logicOperators,
  ...setOperators,
];
