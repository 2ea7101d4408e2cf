import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { compileModel, exploreEngine, loadModules, type Modules } from '@synod/compiler';
import { exploreCompiled } from '@synod/conformance/internal';
import { type Config, parseConfig } from '@synod/tla';
import { describe, expect, it } from 'vitest';

const root = resolve(import.meta.dirname, '../../../..');
const read = (file: string): string => readFileSync(join(root, file), 'utf8');

interface SeededBug {
  /** A description of the bug. */
  readonly mistake: string;
  /** The lines that override the module's cfg file. */
  readonly cfg: string;
  /** The number of states in the shortest counterexample to each violated property. All other properties hold. */
  readonly fails: { readonly [property: string]: number };
  /** For a large model: check only these properties, each until its first violation. */
  readonly first?: boolean;
  /** Invariants that the correct module also violates, which shows that a scenario is reachable. */
  readonly may?: readonly string[];
}

const seededBugs = JSON.parse(read('specs/mistakes.json')) as {
  readonly [module: string]: readonly SeededBug[];
};

const readModules = (module: string): Promise<Modules> =>
  loadModules(module, (name) => {
    // The standard TLA+ modules are not in specs/.
    const file = join(root, 'specs', `${name}.tla`);
    return Promise.resolve()
      .then(() => readFileSync(file, 'utf8'))
      .catch(() => undefined);
  });

/** The module's cfg file, with some of its CONSTANTS overridden. */
function overrideConfig(module: string, lines: string, extraInvariants: readonly string[] = []): Config {
  const original = parseConfig(read(`specs/${module}.cfg`), `${module}.cfg`);
  const { constants, substitutions } = parseConfig(`CONSTANTS ${lines}`, 'mistakes.json');
  return {
    ...original,
    constants: { ...original.constants, ...constants },
    substitutions: [...original.substitutions, ...substitutions],
    invariants: [...original.invariants, ...extraInvariants],
  };
}

/** Returns the violated properties, each with the number of states in its shortest counterexample. */
async function findViolations(module: string, config: Config): Promise<SeededBug['fails']> {
  const modules = await readModules(module);
  const { engine } = compileModel({ modules, root: module, config, labels: true });
  const { ending } = await exploreEngine(engine, { limit: 1 });
  const assumption = ending.type === 'assumption' ? [[ending.name, 0] as const] : [];
  const { broken } = exploreCompiled(engine, { expected: 50_000, operators: [], domain: () => [] });
  const violations = broken.map((item) => {
    const states = item.path.steps.length + 1;
    // For an action property, the violating step comes after the path.
    return item.type === 'property'
      ? ([item.property, states + 1] as const)
      : ([item.invariant, states] as const);
  });
  return Object.fromEntries([...assumption, ...violations]);
}

/**
 * Like `findViolations`, but checks only the named properties, each until its first violation, with symmetry reduction.
 */
async function findFirstViolations(
  module: string,
  config: Config,
  names: readonly string[],
): Promise<SeededBug['fails']> {
  const modules = await readModules(module);
  const violations: Record<string, number> = {};
  for (const name of names) {
    const singleCheck = {
      ...config,
      invariants: config.invariants.filter((invariant) => invariant === name),
      properties: config.properties.filter((property) => property === name),
    };
    const options = { modules, root: module, config: singleCheck, constantsSymmetry: true } as const;
    const { ending } = await exploreEngine(compileModel(options).engine);
    if (ending.type === 'property' || ending.type === 'invariant')
      violations[ending.name] = ending.path.length;
  }
  return violations;
}

/** The expected rows of the tables in the documentation. */
const rows = Object.values(seededBugs)
  .flat()
  .filter(({ cfg }) => cfg !== '')
  .map(({ mistake: description, cfg, fails }) => {
    const shown = Object.entries(fails).filter(([name]) => name !== 'NothingChosen');
    return `| ${description} | \`${cfg}\` | ${shown.map(([name, states]) => `${name} ${states}`).join(', ')} |`;
  });

it('the documentation lists each seeded bug with the properties that detect it', () => {
  const docs = new Set(read('specs/README.md').split('\n'));
  expect(rows.filter((row) => !docs.has(row))).toEqual([]);
});

it('reusing a compacted slot violates Agreement with three acceptors (two are too few)', {
  timeout: 120_000,
}, async () => {
  const lines = 'Forgotten <- NeverForgotten Acceptor = {a1, a2, a3} Quorum = {{a1, a2}, {a1, a3}, {a2, a3}}';
  const config = { ...overrideConfig('Mistakes', lines), invariants: ['Agreement'], properties: [] };
  const modules = await readModules('Mistakes');
  const { engine } = compileModel({ modules, root: 'Mistakes', config, constantsSymmetry: true });
  const { ending } = await exploreEngine(engine);
  expect(ending).toMatchObject({ type: 'invariant', name: 'Agreement', path: { length: 15 } });
});

it('with identical quorum systems, FlexibleVoting has as many states and transitions as Voting', async () => {
  const Quorum = '{{a1, a2}, {a1, a3}, {a2, a3}}';
  const lines = `Acceptor = {a1, a2, a3} Quorum1 = ${Quorum} Quorum2 = ${Quorum} Ballot = {0, 1, 2}`;
  const config = overrideConfig('MCFlexibleVoting', lines);
  const modules = await readModules('MCFlexibleVoting');
  const { engine } = compileModel({ modules, root: 'MCFlexibleVoting', config });
  const { models } = JSON.parse(read('specs/models.json')) as { readonly models: readonly object[] };
  const { ending, distinct, generated, depth } = await exploreEngine(engine);
  expect(ending.type).toBe('complete');
  expect(models).toContainEqual(expect.objectContaining({ name: 'MCVoting', distinct, generated, depth }));
});

describe.each(Object.entries(seededBugs))('seeded bugs in %s', (module, list) => {
  // NothingChosen is not meant to hold. It detects a bug that keeps safety by never choosing anything.
  const extraInvariants = module === 'PaxosMadeSimple' ? ['NothingChosen'] : [];

  it.each(list.map((item) => [item.mistake, item] as const))(
    '%s',
    async (_, { cfg, fails, first = false, may = extraInvariants }) => {
      const config = overrideConfig(module, cfg, may);
      const violations = first
        ? findFirstViolations(module, config, Object.keys(fails))
        : findViolations(module, config);
      expect(await violations).toEqual(fails);
    },
  );
});
