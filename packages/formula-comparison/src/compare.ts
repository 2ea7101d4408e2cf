import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Module, Modules } from '@synod/compiler';
import { loadSpecification } from '@synod/compiler/node/internal';
import {
  type Project,
  specificationsOf,
  transcribedModules,
  transcriptionOf,
  transcriptions,
} from '@synod/models/internal';
import type { Specification } from '@synod/spec';
import { createLoader, type Exports, type Overlay } from './code/files.js';
import { expectKind, type ObjectValue } from './code/value.js';
import { explain, type Outcome } from './explain.js';
import { formulaKey } from './formula/normalise.js';
import { type Origin, Refusal } from './formula/term.js';
import { type Obligation, Obligations } from './obligations.js';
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

/** The transcribed modules among the given ones, and all that they refine. Each follows those that it refines. */
export function modulesUnder(modules: readonly string[]): readonly string[] {
  const refined = ({ name, refinements }: Specification): readonly string[] => [
    name,
    ...refinements.flatMap(({ above }) => refined(above)),
  ];
  const reached = transcriptions.flatMap(({ specification }) =>
    modules.includes(specification.name) ? refined(specification) : [],
  );
  return transcribedModules.filter((name) => reached.includes(name));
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
  const namesOf = (list: readonly Outcome[]): readonly string[] => [...new Set(list.map(({ name }) => name))];
  const different = namesOf(outcomes.filter(({ isSame }) => !isSame));
  const same = namesOf(outcomes).filter((name) => name.includes('!') && !different.includes(name));
  return { same, different, differences: explain(outcomes) };
}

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
  const outcome = (name: string, spec: Origin, result: Outcome['result'], isSame = false): Outcome => ({
    name,
    isSame,
    result,
    modules,
    origins: { code: inCode, spec },
  });
  const attempt = (name: string, spec: Origin, work: () => readonly Outcome[]): readonly Outcome[] => {
    try {
      return work();
    } catch (error) {
      // A recursive function overflows the stack, and a file can be missing.
      if (!(error instanceof Refusal || error instanceof RangeError || 'code' in Object(error))) throw error;
      return [outcome(name, spec, error as Error)];
    }
  };
  const discharge = (
    name: string,
    spec: Origin,
    obligations: () => readonly Obligation[],
  ): readonly Outcome[] =>
    attempt(name, spec, () =>
      obligations().flatMap((obligation) =>
        attempt(name, spec, () => {
          const terms = obligation();
          return [outcome(name, spec, terms, formulaKey(terms[0]) === formulaKey(terms[1]))];
        }),
      ),
    );
  const compareTable = (table: ObjectValue): readonly Outcome[] => {
    const obligations = new Obligations({
      module: module.name,
      tla,
      table,
      exports: load(definitions),
      tablesOf,
      header,
    });
    // Last to first, so that a definition which the table does not list gets the shapes of its parameters from a use.
    const results = tla
      .unitsOf(module.name)
      .toReversed()
      .map((unit) => {
        if (!('name' in unit) || unit.name === undefined) return [];
        const { name } = unit;
        const subject = module.units.includes(unit) ? `${module.name}!${name}` : module.name;
        return discharge(subject, originOf(unit), () => obligations.of(unit, name));
      });
    return [...results.toReversed().flat(), ...discharge(module.name, header, () => obligations.ofModule())];
  };
  return attempt(module.name, header, () => tablesOf(module.name).flatMap(compareTable));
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
