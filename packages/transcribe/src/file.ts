// Writes one module as a file: its types, its functions, and the specification that lists them.
import type { FormulaDefinition as Definition, Formula } from '@synod/compiler';
import {
  type AbstractModule,
  contains,
  newDefinition,
  type ParametricModule,
} from '@synod/compiler/internal';
import { InputError, isTuple, nameOf, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import { Actions } from './actions.js';
import { builtins } from './builtins.js';
import { type Input, list, type Role, refusal, writeSet, writeValue } from './code.js';
import { layOut, withoutMarks } from './layout.js';
import { importedTypes, imports, orderedOperators, property, quoted } from './names.js';
import { objectType, TypeNames } from './type-names.js';
import type { Type } from './types.js';
import * as types from './types.js';
import { Writer } from './writer.js';

export interface WrittenFile {
  readonly name: string;
  readonly exportName: string;
  readonly text: string;
}

export interface FileRequest {
  readonly module: ParametricModule;
  /** The file name, without its extension. */
  readonly name: string;
  readonly source?: { readonly module: string; readonly cfg: string };
  /** What a refining module substitutes for the constants and the variables. */
  readonly given?: ReadonlyMap<string, Type>;
  readonly notes: string[];
}

/** @returns the file, and those of its abstract specifications */
export function writeFiles(request: FileRequest): readonly WrittenFile[] {
  const { module, given } = request;
  const { next, init, variables } = module;
  if (next === undefined || variables.length === 0)
    throw refusal(`${module.name}, because its model has no variables or no behaviours`, init.span);
  const actions = new Actions(module, next);
  const writer = new Writer(module, actions);
  const roots = { initial: definitionOf(init, 'Init', module), action: definitionOf(next, 'Next', module) };
  for (const role of ['initial', 'action'] as const) actions.addRoot(roots[role], role);
  const exportName = writer.takeName(module.name);
  addConstants(writer, given);
  const invariants = conditions(module.invariants, ['k', 's'], writer, request.notes);
  const assumptions = conditions(module.assumptions, ['k'], writer, request.notes);
  writer.settle();
  for (const { body } of module.invariants) if (obstacleIn(body) === undefined) addBounds(body, writer);
  for (const [variable, name] of variables.entries()) writer.flow(module, variable, given?.get(name));
  const initName = reference(roots.initial, 'initial', ['k'], writer);
  const nextName = reference(roots.action, 'action', ['k', 's'], writer);
  const refinements = module.refinements.flatMap((refinement) =>
    writeRefinement(refinement, writer, request),
  );
  writer.settle();
  const typeNames = nameTypes(
    writer,
    refinements.map(({ alias }) => alias),
  );
  const table = [
    property('name', quoted(module.name)),
    ...(request.source
      ? [
          `source: { ${list([`module: ${quoted(request.source.module)}`, `cfg: ${quoted(request.source.cfg)}`])} }`,
        ]
      : []),
    `constants: ${object(Array.from(module.constants, ([{ name }, value]) => property(name, shapeOf(value))))}`,
    ...(assumptions.length > 0 ? [`assumptions: ${object(assumptions)}`] : []),
    `variables: [${list(variables.map(quoted))}]`,
    property('Init', initName),
    property('Next', nextName),
    ...(module.nextName === 'Next' ? [] : [`nextName: ${quoted(module.nextName)}`]),
    `invariants: ${object(invariants)}`,
    ...(refinements.length > 0
      ? [
          `refinements: ${object(
            refinements.map(({ entry }) => entry()),
            true,
          )}`,
        ]
      : []),
  ];
  const shapes = [
    `export type Constants = ${objectType(
      Array.from(module.constants.keys(), (constant) => [
        constant.name,
        typeNames.of(writer.flow(constant, 'result')),
      ]),
      true,
    )};`,
    `export type State = ${objectType(
      variables.map((name, variable) => [name, typeNames.of(writer.flow(module, variable))]),
      true,
    )};`,
  ];
  const declarations = [
    typeNames.declarations.join('\n'),
    ...shapes,
    `export const ${exportName} = specification<Constants, State>(${object(table, true)});`,
  ];
  const text = assemble(
    writer,
    declarations,
    refinements.map(({ importLine }) => importLine),
  );
  return [{ name: `${request.name}.ts`, exportName, text }, ...refinements.map(({ file }) => file)];
}

const object = (entries: readonly string[], isBlock: boolean = entries.join().length > 50): string =>
  entries.length === 0
    ? '{}'
    : isBlock
      ? `{\n${entries.map((entry) => `${entry},\n`).join('')}}`
      : `{ ${entries.join(', ')} }`;

function shapeOf(value: TlaValue): string {
  if (typeof value !== 'object')
    return typeof value === 'number' ? 'integer' : typeof value === 'boolean' ? 'boolean' : 'scalar';
  if (!(value instanceof TlaSet)) return 'anyValue';
  // The empty set says nothing about the elements.
  const [only = 'anyValue', another] = new Set(
    value.elements.filter((item) => !(item instanceof TlaSet && item.size === 0)).map(shapeOf),
  );
  return `setOf(${another === undefined ? only : value.elements.every((item) => typeof item !== 'object' && typeof item !== 'boolean') ? 'scalar' : 'anyValue'})`;
}

function addConstants(writer: Writer, given: FileRequest['given']): void {
  const { constants } = writer.module;
  const owners = [...constants]
    .flatMap(([{ name }, value]) => (value instanceof TlaSet ? [{ name, value }] : []))
    .toSorted((a, b) => b.value.size - a.value.size);
  const ownerOf = (value: symbol): string | undefined => owners.find((owner) => owner.value.has(value))?.name;
  const addStrings = (value: TlaValue): void => {
    if (typeof value === 'string' || typeof value === 'symbol')
      writer.strings.add(typeof value === 'string' ? value : nameOf(value));
    else if (value instanceof TlaFunction) [...value.domain, ...value.values].forEach(addStrings);
    else if (typeof value === 'object')
      (value instanceof TlaSet || isTuple(value) ? [...value] : Object.entries(value).flat()).forEach(
        addStrings,
      );
  };
  for (const [constant, value] of constants) {
    const isSingle = typeof value === 'symbol' && ownerOf(value) === undefined;
    const type: Type = isSingle
      ? [{ kind: 'model', name: constant.name, isSingle, parts: [] }]
      : types.typeOfValue(value, ownerOf);
    const substituted = given?.get(constant.name) ?? types.never;
    writer.flow(
      constant,
      'result',
      types.isSubtype(substituted, type) ? type : types.join(type, substituted),
    );
    addStrings(value);
  }
}

/** The definition that a formula merely calls, or else a new one. */
function definitionOf(formula: Formula, name: string, module: ParametricModule): Definition {
  const only = formula.op === 'and' && formula.items.length === 1 ? (formula.items[0] as Formula) : formula;
  if (only.op === 'call' && only.arguments.length === 0 && only.definition.action !== undefined)
    return only.definition;
  return { ...newDefinition(module.lowering, name, formula), inner: false };
}

/** The first part of a formula that cannot be written. */
function obstacleIn(formula: Formula): string | undefined {
  let found: Formula | undefined;
  contains(
    formula,
    (part) => (found ??= part.op === 'builtin' && !builtins.has(part.name) ? part : undefined) !== undefined,
  );
  return (
    found && `it uses \`${found.span.text.split('\n')[0]}\` (${found.span.file}, line ${found.span.line})`
  );
}

/** The invariants or assumptions, as entries of the specification. */
function conditions(
  all: ParametricModule['invariants'],
  inputs: readonly ('k' | 's')[],
  writer: Writer,
  notes: string[],
): readonly string[] {
  return [...new Map(all.map(({ name, body }) => [name, body]))].flatMap(([name, body]) => {
    const obstacle = obstacleIn(body);
    if (obstacle !== undefined)
      notes.push(`${name} is not written, and is checked only on the module: ${obstacle}.`);
    if (obstacle !== undefined) return [];
    const definition = definitionOf(body, name.includes(' ') ? 'Assumption' : name, writer.module);
    return property(name, reference(definition, 'value', inputs, writer));
  });
}

/** A function with the inputs that the specification passes. Another may have needed it first, with fewer. */
function reference(definition: Definition, role: Role, inputs: readonly Input[], writer: Writer): string {
  const written = writer.functionFor(definition, role, { inputs, isCondition: true });
  if (written.inputs.length === inputs.length) return written.name;
  return `(${inputs.join(', ')}) => ${written.name}${written.isConst ? '' : `(${written.inputs.join(', ')})`}`;
}

/** An invariant `v \in S` gives v the type of S's elements, whatever the assignments seem to allow. */
function addBounds(formula: Formula, writer: Writer): void {
  const { module } = writer;
  if (formula.op === 'and') for (const item of formula.items) addBounds(item, writer);
  if (
    formula.op === 'call' &&
    formula.arguments.length === 0 &&
    !module.lowering.facts.isRecursive(formula.definition)
  )
    addBounds(formula.definition.body, writer);
  if (formula.op !== 'builtin' || !['\\in', '\\subseteq'].includes(formula.name)) return;
  const [variable, set] = formula.arguments as [Formula, Formula];
  if (
    variable.op !== 'variable' ||
    !module.lowering.facts.isConstant(set) ||
    writer.flow(module, `bound ${variable.index}`).length > 0
  )
    return;
  const { type } = writeSet(set, writer.scopeOf(undefined));
  const bound = formula.name === '\\in' ? types.elementOf(type) : type;
  writer.flow(module, `bound ${variable.index}`, bound);
  writer.flow(module, variable.index, bound);
}

function writeRefinement(
  { name, above, substitutions }: AbstractModule,
  writer: Writer,
  request: FileRequest,
): readonly {
  readonly file: WrittenFile;
  readonly alias: string;
  readonly importLine: string;
  readonly entry: () => string;
}[] {
  const codeOf = (replaced: string): ReturnType<typeof writeValue> =>
    writeValue(substitutions.get(replaced) as Formula, writer.scopeOf(undefined));
  const fields = (names: readonly string[]): string =>
    `(${object(names.map((replaced) => property(replaced, codeOf(replaced).text)))})`;
  const isRepeated = writer.module.refinements.some(
    (other) => other.above !== above && other.above.name === above.name,
  );
  try {
    const obstacle = substitutions
      .values()
      .map(obstacleIn)
      .find((found) => found !== undefined);
    if (obstacle !== undefined) throw new InputError('tla-unsupported', obstacle);
    substitutions.keys().forEach(codeOf);
    writer.settle();
    const given = new Map(substitutions.keys().map((replaced) => [replaced, codeOf(replaced).type]));
    const [file] = writeFiles({
      module: above,
      name: isRepeated ? `${above.name}.${name}` : above.name,
      given,
      notes: request.notes,
    }) as [WrittenFile];
    const alias = writer.takeName(file.exportName);
    const importLine = `import { ${alias === file.exportName ? '' : `${file.exportName} as `}${alias} } from ${quoted(`./${file.name}`)};`;
    const constants = Array.from(above.constants.keys(), (constant) => constant.name);
    const entry = (): string =>
      property(
        name,
        object(
          [
            `above: ${alias}`,
            `constants: (k) => ${fields(constants)}`,
            `mapping: (k, s) => ${fields(above.variables)}`,
          ],
          true,
        ),
      );
    return [{ file, alias, importLine, entry }];
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'tla-unsupported') throw error;
    request.notes.push(
      `The refinement ${name} is not written, and is checked only on the module: ${error.message}.`,
    );
    return [];
  }
}

/** Writes the functions a last time, with the names of the types. */
function nameTypes(writer: Writer, taken: readonly string[]): TypeNames {
  const sets = writer.functions.filter(
    ({ definition, role, inputs }) =>
      role === 'value' && definition.parameters.length === 0 && !inputs.includes('s'),
  );
  const names = new TypeNames(
    sets.map(({ definition, name }) => [name, types.elementOf(writer.flow(definition, 'result'))]),
    taken,
  );
  writer.nameOf = (type) => names.of(type);
  writer.settle();
  return names;
}

function assemble(
  writer: Writer,
  declarations: readonly string[],
  abstractImports: readonly string[],
): string {
  const { name, texts } = writer.module;
  const code = withoutMarks(
    [...declarations, ...writer.functions.map(({ text }) => text)].join('\n'),
  ).replaceAll(/'(?:[^'\\]|\\.)*'/g, '');
  // Neither a field that is read nor a key.
  const used = new Set(code.match(/(?<![\p{L}\w]|[^.]\.)\w+(?![\p{L}\w:])/gu));
  const ordered = orderedOperators.filter((operator) => used.has(operator));
  if (ordered.length > 0) used.add('tlcOrder');
  // The type of that name needs no import.
  if (
    !/\bboolean[,)]| boolean }/.test(
      (declarations.at(-1) as string).replace(/\n(?:assumptions|variables):.*/s, ''),
    )
  )
    used.delete('boolean');
  const importLines = Object.entries(imports).flatMap(([from, all]) => {
    const names = all
      .filter((imported) => used.has(imported))
      .map((imported) => (importedTypes.includes(imported) ? `type ${imported}` : imported));
    return names.length === 0
      ? []
      : `import ${names.join().length > 50 ? `{\n${list(names)},\n}` : `{ ${names.join(', ')} }`} from '${from}';`;
  });
  const order = `const { ${ordered.join(', ')} } = tlcOrder([${list(texts.filter((text) => writer.strings.has(text)).map(quoted))}]);`;
  return `${[
    `// ${name}.tla, as \`synod transcribe\` wrote it. You may edit it: \`synod conform\` tells whether it still means the same.\n// biome-ignore-all format: the TLA+ text is aligned next to the code`,
    layOut([...importLines, ...abstractImports].join('\n')),
    ...declarations
      .slice(0, -1)
      .filter((text) => text !== '')
      .map((text) => layOut(text)),
    ...(ordered.length > 0
      ? [
          `/** TLC orders strings and model values as it first meets them, in the cfg file and then in the modules. */\n${layOut(order)}`,
        ]
      : []),
    ...writer.laidOut(),
    layOut(declarations.at(-1) as string),
  ].join('\n\n')}\n`;
}
