import type { Modules } from '@synod/compiler';
import { stringsInTlcOrder } from '@synod/compiler/internal';
import { type Config, formatError, InputError, lazy } from '@synod/tla';
import { createLoader, type Exports, type Overlay } from './code/files.js';
import { type Observer, observing } from './code/observer.js';
import type { ObjectValue, Value } from './code/value.js';
import { either, type Shape } from './formula/shape.js';
import { bounded, type Origin, Refusal, refuse, TooLarge } from './formula/term.js';
import { compareExports } from './obligations/exports.js';
import { Judge, type Place, type Record } from './obligations/judge.js';
import { checkingOrder } from './obligations/order.js';
import { compareRefinement } from './obligations/refinements.js';
import { stateShape } from './obligations/shapes.js';
import { entriesOf, readSubject, type Subject, textOr, worldOf } from './obligations/subject.js';
import { type Context, compareAssumptions, compareTable, placeOf } from './obligations/table.js';
import { type FormulaDifference, quote } from './quote.js';
import { noConfig, specificationNamed } from './tla/model.js';

/** A specification in TypeScript or JavaScript, and its TLA+. */
export interface FormulaSource {
  /** The file that exports the specification and its definitions, and the specification's `name`. */
  readonly file: string;
  readonly name: string;
  readonly modules: Modules;
  readonly root: string;
  /** The model's overrides. Unless it names a behaviour, that is `Init` and the specification's next-state action. */
  readonly config?: Config;
}

export interface FormulaComparison {
  /** The definitions whose code is the same formula as their TLA+, such as `Paxos!Phase2a`, given that the others are. */
  readonly same: readonly string[];
  /** Each differing line of each definition. A module's name stands for its declarations, and `the formulas` for all. */
  readonly differences: readonly FormulaDifference[];
  /** What is neither shown to be the same nor to differ, with the reason as its note. */
  readonly unproven: readonly FormulaDifference[];
  /** What the code takes from the model, so that it may not fit another: `the override Op <- A`. */
  readonly fixed: readonly string[];
}

interface Run extends Record {
  readonly used: Set<string>;
  /** The tables that have been compared, with the shape of their states, by the name of their behaviour. */
  readonly done: Map<ObjectValue, Map<string, Shape>>;
}

/** Compares specifications, and those that they refine, with their TLA+, for all constants. It runs no code. */
export function compareFormulas(
  sources: readonly FormulaSource[],
  overlay: Overlay = new Map(),
): FormulaComparison {
  const load = createLoader(overlay);
  const run: Run = {
    findings: [],
    called: new Map(),
    evaluated: new Map(),
    compared: new Set(),
    fixed: new Set(),
    used: new Set(),
    done: new Map(),
  };
  for (const source of sources) compareSource(source, load, run);
  if (!run.findings.some(({ isDifferent }) => isDifferent))
    for (const [code, place] of run.evaluated)
      if (!run.compared.has(code))
        run.findings.push({
          ...place,
          code,
          isDifferent: false,
          note: 'this may fail, although its value is not used',
        });
  const modules = new Map(sources.flatMap((source) => [...source.modules]));
  const listed = (isDifferent: boolean): readonly FormulaDifference[] => {
    const quoted = run.findings
      .filter((finding) => finding.isDifferent === isDifferent)
      .map((finding) => quote(finding, modules, overlay));
    return [
      ...Map.groupBy(quoted, ({ definition, code }) => `${definition} ${code.file}:${code.line}`).values(),
    ].map(([first]) => first as FormulaDifference);
  };
  const same = run.used.difference(new Set(run.findings.map(({ definition }) => definition)));
  return { same: [...same], differences: listed(true), unproven: listed(false), fixed: [...run.fixed] };
}

/** Whatever stops some work is a finding. A file can be missing, or not parse. */
function reporting(run: Run, place: Place, work: () => void): void {
  try {
    bounded(work);
  } catch (error) {
    if (error instanceof InputError || error instanceof TooLarge)
      run.findings.push({
        ...place,
        isDifferent: false,
        note: error instanceof InputError ? formatError(error) : error.message,
      });
    else if (
      error instanceof Refusal ||
      error instanceof RangeError ||
      error instanceof SyntaxError ||
      'code' in Object(error)
    ) {
      const code = (error instanceof Refusal ? error.at : undefined) ?? place.code;
      run.findings.push({
        ...place,
        code,
        isDifferent: true,
        note: `not understood, so nothing more is compared: ${(error as Error).message}`,
      });
    } else throw error;
  }
}

function compareSource(source: FormulaSource, load: (path: string) => Exports, run: Run): void {
  const { file, name, modules, root, config = noConfig } = source;
  const order = source.config && lazy(() => stringsInTlcOrder(modules, root, config.texts));
  const code: Origin = () => ({ file, line: 1 });
  const place = {
    definition: 'the formulas',
    code,
    spec: () => ({ file: modules.get(root)?.file ?? '', line: 1 }),
  };
  const caveat: Observer['caveat'] = ({ text, at, isWrong }) =>
    run.findings.push({ ...place, definition: name, code: at, isDifferent: isWrong, note: text });
  const isTable = (value: Value | undefined): value is ObjectValue =>
    value?.kind === 'object' && value.fields.has('Next') && textOr(value, 'name', '', code) === name;
  observing({ caveat }, () =>
    reporting(run, place, () => {
      const all = load(file);
      // An entry point may also re-export code that is no transcription.
      const exports = {
        names: all.names,
        get: (one: string) => (one === name ? all.get(one) : unlessRefused(() => all.get(one))),
      };
      const tables = new Set(exports.names().map(exports.get).filter(isTable));
      if (tables.size === 0) refuse(`a file that does not export the specification ${name}`, code);
      for (const table of tables) {
        const subject = readSubject({ modules, root, config, order }, table, table.at ?? code);
        const hasBehaviour = (config.specification ?? config.init) !== undefined;
        compareSubject(subject, hasBehaviour ? config : ownBehaviour(subject), run, { exports });
      }
    }),
  );
}

function unlessRefused<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return undefined;
  }
}

const ownBehaviour = ({ table, at }: Subject): Config => ({
  ...noConfig,
  init: 'Init',
  next: textOr(table, 'nextName', 'Next', at),
});

/** @param mapped the shape of the states that a refinement gives the code */
function compareSubject(
  subject: Subject,
  behaviour: Config,
  run: Run,
  { exports, mapped }: { readonly exports?: Exports; readonly mapped?: Shape },
): void {
  const { table, module, actions, at } = subject;
  const judge = new Judge(subject, run);
  const shapes = run.done.getOrInsertComputed(table, () => new Map());
  const { init, nextName } = module.behaviour(behaviour);
  const name = `${init.span.text} ${nextName}`;
  const known = shapes.get(name);
  const own = known ?? stateShape(subject, judge);
  shapes.set(name, own);
  const contextOf = (state: Shape): Context => ({ ...subject, ...worldOf(subject, state), judge });
  const context = contextOf(own);
  checkingOrder(subject, run, () => {
    if (mapped !== undefined && either(own, mapped) !== own) compareTable(contextOf(mapped), behaviour);
    if (known === undefined) compareTable(context, behaviour);
  });
  for (const [instance, entry] of known === undefined ? entriesOf(subject, 'refinements') : [])
    reporting(run, { ...placeOf(subject, entry.at), definition: `${subject.name}!${instance}` }, () => {
      const abstract = checkingOrder(subject, run, () => compareRefinement(context, instance, entry));
      if (abstract === undefined) return;
      run.used.add(`${subject.name}!${instance}`);
      const above = readSubject(
        { ...subject, root: abstract.root, config: noConfig },
        abstract.table,
        abstract.table.at ?? at,
      );
      // The module says which specification of the instance it refines.
      const claimed = abstract.uses.flatMap((use) => specificationNamed(above.module, use) ?? []);
      const fallback = ownBehaviour(above);
      const chosen =
        claimed.find((one) => above.module.behaviour(one).nextName === fallback.next) ??
        claimed[0] ??
        fallback;
      compareSubject(above, chosen, run, { mapped: abstract.state });
    });
  if (known === undefined) compareAssumptions(context);
  if (exports !== undefined) compareExports(context, exports, run);
  // A model says which instances it checks. Without one, each needs its refinement.
  for (const [instance, { type }] of exports !== undefined && subject.config === noConfig
    ? module.scope.names
    : [])
    if (type === 'instance' && !entriesOf(subject, 'refinements').has(instance))
      refuse(`refinements that lack ${instance}`, at);
  for (const definition of actions.tla.used) {
    run.used.add(judge.placeOf(definition, at).definition);
    for (const { constant, operator } of subject.config.substitutions)
      if (
        [constant, operator].includes(definition.name) &&
        ![constant, operator].some((one) => subject.constantNames.includes(one))
      )
        run.fixed.add(`the override ${constant} <- ${operator}`);
  }
}
