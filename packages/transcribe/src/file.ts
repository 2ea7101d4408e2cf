// Writes one module as a file, and the modules that it refines as further ones.
import type { Formula } from '@synod/compiler';
import type { AbstractModule, ParametricModule } from '@synod/compiler/internal';
import { InputError } from '@synod/tla';
import { Actions } from './actions.js';
import { assemble } from './assemble.js';
import { type Code, list, refusal, writeValue } from './code.js';
import { addConstants } from './constants.js';
import { property, quoted } from './names.js';
import { addBounds, conditions, definitionOf, obstacleIn, reference } from './roots.js';
import { objectType, TypeNames } from './type-names.js';
import type { Type } from './types.js';
import * as types from './types.js';
import { Writer } from './writer.js';

export interface WrittenFile {
  readonly name: string;
  readonly exportName: string;
  /** The constants that its code reads. */
  readonly constants: readonly string[];
  readonly text: string;
}

interface FileRequest {
  readonly module: ParametricModule;
  /** The file name, without its extension. */
  readonly name: string;
  readonly source?: { readonly module: string; readonly cfg: string };
  /** What a refining module substitutes for the constants and the variables. */
  readonly given?: ReadonlyMap<string, Type>;
  readonly notes: string[];
}

function object(entries: readonly string[], isBlock: boolean = entries.join().length > 50): string {
  if (entries.length === 0) return '{}';
  return isBlock ? `{\n${entries.map((entry) => `${entry},\n`).join('')}}` : `{ ${entries.join(', ')} }`;
}

/** @returns the file, and those of its abstract specifications */
export function writeFiles(request: FileRequest): readonly [WrittenFile, ...WrittenFile[]] {
  const { module, given, source, notes } = request;
  const { next, init, variables, nextName } = module;
  if (next === undefined || variables.length === 0)
    throw refusal(`${module.name}, because its model has no variables or no behaviours`, init.span);
  const actions = new Actions(module, next);
  const writer = new Writer(module, actions);
  const roots = { initial: definitionOf(init, 'Init', module), action: definitionOf(next, 'Next', module) };
  for (const role of ['initial', 'action'] as const) actions.addRoot(roots[role], role);
  const exportName = writer.takeName(module.name);
  const shapeOf = addConstants(writer, given);
  // The invariants bound the types of the variables, so they come before any assignment.
  const invariants = conditions(module.invariants, ['k', 's'], writer, notes);
  const assumptions = conditions(module.assumptions, ['k'], writer, notes);
  writer.settle();
  for (const { body } of module.invariants) if (obstacleIn(body) === undefined) addBounds(body, writer);
  for (const [variable, name] of variables.entries()) writer.flow(module, variable, given?.get(name));
  const behaviour = [
    property('Init', reference(roots.initial, 'initial', ['k'], writer)),
    property('Next', reference(roots.action, 'action', ['k', 's'], writer)),
  ];
  const refinements = module.refinements.flatMap((refinement) => writeRefinement(refinement, writer, notes));
  const names = nameTypes(writer, refinements);
  const mappings = refinements.map(({ write }) => write());
  const constants = [...module.constants].filter(([constant]) => writer.constants.has(constant));
  const shapes = constants.map(([{ name }]) => property(name, shapeOf.get(name) as string));
  const paths = Object.entries(source ?? {}).map(([field, path]) => property(field, quoted(path)));
  const table = [
    property('name', quoted(module.name)),
    ...(source ? [`source: ${object(paths)}`] : []),
    `constants: ${object(shapes)}`,
    ...(assumptions.length > 0 ? [`assumptions: ${object(assumptions)}`] : []),
    `variables: [${list(variables.map(quoted))}]`,
    ...behaviour,
    ...(nextName === 'Next' ? [] : [`nextName: ${quoted(nextName)}`]),
    `invariants: ${object(invariants)}`,
    ...(mappings.length > 0
      ? [
          `refinements: ${object(
            mappings.map(({ entry }) => entry),
            true,
          )}`,
        ]
      : []),
  ];
  const fields = {
    Constants: constants.map(
      ([constant]) => [constant.name, names.of(writer.flow(constant, 'result'))] as const,
    ),
    State: variables.map((name, variable) => [name, names.of(writer.flow(module, variable))] as const),
  };
  const records = Object.entries(fields).map(
    ([name, entries]) => `export type ${name} = ${objectType(entries, true)};`,
  );
  const text = assemble(writer, {
    imports: refinements.map(({ importLine }) => importLine),
    types: [names.declarations.join('\n'), ...records],
    shapes,
    mappings: mappings.map((mapping) => mapping.text),
    specification: `export const ${exportName} = specification<Constants, State>(${object(table, true)});`,
  });
  const own = {
    name: `${request.name}.ts`,
    exportName,
    constants: constants.map(([{ name }]) => name),
    text,
  };
  return [own, ...refinements.map(({ file }) => file)];
}

interface WrittenRefinement {
  readonly file: WrittenFile;
  /** What the import declares. */
  readonly names: readonly string[];
  readonly importLine: string;
  /** Call it once the types have names. */
  readonly write: () => WrittenMapping;
}

/** The entry of a refinement in the table, and its function. */
type WrittenMapping = Readonly<Record<'entry' | 'text', string>>;

function writeRefinement(
  { name, above, substitutions }: AbstractModule,
  writer: Writer,
  notes: string[],
): readonly WrittenRefinement[] {
  const codeOf = (replaced: string): Code =>
    writeValue(substitutions.get(replaced) as Formula, writer.scopeOf(undefined));
  const fields = (names: readonly string[]): string =>
    object(names.map((replaced) => property(replaced, codeOf(replaced).text)));
  const isRepeated = writer.module.refinements.some(
    (other) => other.above !== above && other.above.name === above.name,
  );
  try {
    for (const obstacle of substitutions.values().map(obstacleIn))
      if (obstacle !== undefined) throw new InputError('tla-unsupported', obstacle);
    substitutions.keys().forEach(codeOf);
    writer.settle();
    const given = new Map(substitutions.keys().map((replaced) => [replaced, codeOf(replaced).type]));
    const [file] = writeFiles({
      module: above,
      name: isRepeated ? `${above.name}.${name}` : above.name,
      given,
      notes,
    });
    const alias = writer.takeName(file.exportName);
    const imported = alias === file.exportName ? alias : `${file.exportName} as ${alias}`;
    const [mapping, state] = [writer.takeName(name), `${alias}State`];
    const importLine = `import { type State as ${state}, ${imported} } from ${quoted(`./${file.name}`)};`;
    const write = (): WrittenMapping => ({
      entry: property(
        name,
        object(
          [`above: ${alias}`, `constants: (k) => (${fields(file.constants)})`, `mapping: ${mapping}`],
          true,
        ),
      ),
      text: `/** The state of ${above.name} that a state stands for. */\nexport function ${mapping}(k: Constants, s: State): ${state} {\nreturn ${fields(above.variables)};\n}`,
    });
    return [{ file, names: [alias, state], importLine, write }];
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'tla-unsupported') throw error;
    notes.push(`The refinement ${name} is not written, and is checked only on the module: ${error.message}.`);
    return [];
  }
}

/** Writes the functions a last time, with the names of the types. */
function nameTypes(writer: Writer, refinements: readonly WrittenRefinement[]): TypeNames {
  writer.settle();
  const sets = writer.functions
    .filter(
      ({ definition, role, inputs }) =>
        role === 'value' && definition.parameters.length === 0 && !inputs.includes('s'),
    )
    .map(({ definition, name }) => [name, types.elementOf(writer.flow(definition, 'result'))] as const);
  const names = new TypeNames(
    sets,
    refinements.flatMap((refinement) => refinement.names),
  );
  writer.nameOf = (type) => names.of(type);
  writer.settle();
  return names;
}
