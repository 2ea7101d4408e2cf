import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Module, Modules, Unit } from '@synod/compiler';
import { loadSpecification } from '@synod/compiler/node/internal';
import { type Project, specificationsOf, transcriptionOf, transcriptions } from '@synod/models/internal';
import { createLoader, type Exports, type Overlay } from './code/files.js';
import { expectKind, type ObjectValue } from './code/value.js';
import { explain, type Outcome } from './explain.js';
import { formulaKey } from './formula/normalise.js';
import { type Origin, Refusal } from './formula/term.js';
import { declarationObligations } from './obligations/declarations.js';
import { definitionObligations } from './obligations/definitions.js';
import { type Obligation, readSubject } from './obligations/subject.js';
import type { FormulaDifference } from './quote.js';
import { originOf, TlaTranslator } from './tla.js';

export interface FormulaComparison {
  /** The definitions whose code is the same formula as their TLA+, such as `Paxos!Phase2a`. */
  readonly same: readonly string[];
  /** The definitions that have a difference or use one that does. A module's name stands for its declarations and assumptions. */
  readonly different: readonly string[];
  /** Each differing line of the code once, in the order of the definitions. It is empty only if `different` is. */
  readonly differences: readonly FormulaDifference[];
}

/**
 * Compares the transcriptions of modules with the project's TLA+, for all constants.
 *
 * @throws InputError if a module cannot be read
 */
export async function compareFormulas(
  project: Pick<Project, 'specs'>,
  moduleNames: readonly string[],
  overlay: Overlay = new Map(),
): Promise<FormulaComparison> {
  const load = createLoader(overlay);
  const outcomes: Outcome[] = [];
  for (const name of moduleNames) {
    const { modules } = await loadSpecification(join(project.specs, `${name}.tla`), { searchForRoot: true });
    outcomes.push(...compareModule(modules.get(name) as Module, modules, load));
  }
  const different = namesOf(outcomes.filter(({ isSame }) => !isSame));
  const same = namesOf(outcomes).filter((name) => name.includes('!') && !different.includes(name));
  return { same, different, differences: explain(outcomes) };
}

const namesOf = (list: readonly Outcome[]): readonly string[] => [...new Set(list.map(({ name }) => name))];

function compareModule(
  module: Module,
  modules: Modules,
  load: (path: string) => Exports,
): readonly Outcome[] {
  const tla = new TlaTranslator(modules);
  const header: Origin = () => ({ file: module.file, line: 1 });
  const { definitions } = filesOf(module.name);
  const inCode: Origin = () => ({ file: definitions, line: 1 });
  const tablesOf = (name: string): readonly ObjectValue[] =>
    Object.keys(specificationsOf(name)).map((table) =>
      expectKind('object', load(filesOf(name).entryPoint)(table), inCode),
    );
  const compareTable = (table: ObjectValue): readonly Outcome[] => {
    const exports = load(definitions);
    const subject = readSubject({ module: module.name, tla, header, exports, tablesOf }, table);
    const compareUnit = (unit: Unit): readonly Outcome[] => {
      if (!('name' in unit) || unit.name === undefined) return [];
      const { name } = unit;
      const own = exports(name);
      const origins = {
        code: (own?.kind === 'function' ? own.at : undefined) ?? subject.at,
        spec: originOf(unit),
      };
      const shownName = module.units.includes(unit) ? `${module.name}!${name}` : module.name;
      return discharge({ name: shownName, modules, origins }, () =>
        definitionObligations(subject, unit, name),
      );
    };
    // Last to first, so that the uses of a definition are known when it is compared.
    const outcomes = tla.unitsOf(module.name).toReversed().map(compareUnit).toReversed().flat();
    const whole = { name: module.name, modules, origins: { code: subject.at, spec: header } };
    return [...outcomes, ...discharge(whole, () => declarationObligations(subject))];
  };
  const place = { name: module.name, modules, origins: { code: inCode, spec: header } };
  return attempt(place, () => tablesOf(module.name).flatMap(compareTable));
}

type Place = Omit<Outcome, 'isSame' | 'result'>;

function discharge(place: Place, obligations: () => readonly Obligation[]): readonly Outcome[] {
  const compare = (obligation: Obligation): readonly Outcome[] => {
    const [code, spec] = obligation();
    return [{ ...place, result: [code, spec], isSame: formulaKey(code) === formulaKey(spec) }];
  };
  return attempt(place, () =>
    obligations().flatMap((obligation) => attempt(place, () => compare(obligation))),
  );
}

/** What cannot be translated is not the same. */
function attempt(place: Place, work: () => readonly Outcome[]): readonly Outcome[] {
  try {
    return work();
  } catch (error) {
    // A recursive function overflows the stack, and a file can be missing.
    if (!(error instanceof Refusal || error instanceof RangeError || 'code' in Object(error))) throw error;
    return [{ ...place, result: error as Error, isSame: false }];
  }
}

/** The compiled entry point of a module's package, and the file that exports its definitions. */
function filesOf(module: string): { readonly entryPoint: string; readonly definitions: string } {
  const { url, package: name } = transcriptionOf(module);
  const entryPoint = fileURLToPath(url);
  const hasSiblings = transcriptions.filter((other) => other.package === name).length > 1;
  return {
    entryPoint,
    definitions: hasSiblings ? join(dirname(entryPoint), module, 'index.js') : entryPoint,
  };
}
