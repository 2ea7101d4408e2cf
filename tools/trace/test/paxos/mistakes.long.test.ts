import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { compileModel, exploreEngine, loadModules, type Modules } from '@synod/compiler';
import { lookAtText } from '@synod/conformance/internal';
import { type Config, parseConfig } from '@synod/tla';
import { describe, expect, it } from 'vitest';

const root = resolve(import.meta.dirname, '../../../..');
const read = (file: string): string => readFileSync(join(root, file), 'utf8');

interface Mistake {
  readonly mistake: string;
  /** The lines of the module's cfg file that are different. */
  readonly cfg: string;
  /** How many states the shortest violation of each property has. All others hold in every state. */
  readonly fails: { readonly [property: string]: number };
  /** Of a large model, only these properties are looked at, each until it fails. */
  readonly first?: boolean;
  /** Invariants that are false in the right module too, and show that a case is there. */
  readonly may?: readonly string[];
}

const mistakes = JSON.parse(read('specs/mistakes.json')) as { readonly [module: string]: readonly Mistake[] };

const modulesOf = (module: string): Promise<Modules> =>
  loadModules(module, (name) => {
    // Modules that come with TLA+ are not there.
    const file = join(root, 'specs', `${name}.tla`);
    return Promise.resolve()
      .then(() => readFileSync(file, 'utf8'))
      .catch(() => undefined);
  });

/** The module's cfg file with some lines of its CONSTANTS in the place of its own. */
function changed(module: string, lines: string, more: readonly string[] = []): Config {
  const right = parseConfig(read(`specs/${module}.cfg`), `${module}.cfg`);
  const { constants, substitutions } = parseConfig(`CONSTANTS ${lines}`, 'mistakes.json');
  return {
    ...right,
    constants: { ...right.constants, ...constants },
    substitutions: [...right.substitutions, ...substitutions],
    invariants: [...right.invariants, ...more],
  };
}

/** The properties that fail, with the number of states of the shortest way there. */
async function failing(module: string, config: Config): Promise<Mistake['fails']> {
  const modules = await modulesOf(module);
  const { engine } = compileModel({ modules, root: module, config, labels: true });
  const { ending } = await exploreEngine(engine, { limit: 1 });
  const assumption = ending.type === 'assumption' ? [[ending.name, 0] as const] : [];
  const { broken } = lookAtText(engine, { expected: 50_000, operators: [], domain: () => [] });
  const found = broken.map((each) => {
    const states = each.path.steps.length + 1;
    // Of a broken property, the step that breaks it comes after the path.
    return each.type === 'property'
      ? ([each.property, states + 1] as const)
      : ([each.invariant, states] as const);
  });
  return Object.fromEntries([...assumption, ...found]);
}

/** The same of some properties only, each until it first fails. Model values stand for each other. */
async function firstFailing(
  module: string,
  config: Config,
  names: readonly string[],
): Promise<Mistake['fails']> {
  const modules = await modulesOf(module);
  const found: Record<string, number> = {};
  for (const name of names) {
    const only = {
      ...config,
      invariants: config.invariants.filter((invariant) => invariant === name),
      properties: config.properties.filter((property) => property === name),
    };
    const options = { modules, root: module, config: only, constantsSymmetry: true } as const;
    const { ending } = await exploreEngine(compileModel(options).engine);
    if (ending.type === 'property' || ending.type === 'invariant') found[ending.name] = ending.path.length;
  }
  return found;
}

/** The rows of the tables in the documentation. */
const rows = Object.values(mistakes)
  .flat()
  .filter(({ cfg }) => cfg !== '')
  .map(({ mistake, cfg, fails }) => {
    const shown = Object.entries(fails).filter(([name]) => name !== 'NothingChosen');
    return `| ${mistake} | \`${cfg}\` | ${shown.map(([name, states]) => `${name} ${states}`).join(', ')} |`;
  });

it('the documentation has each mistake with what notices it', () => {
  const docs = new Set(['docs/paxos-checks.md', 'docs/raft.md'].flatMap((page) => read(page).split('\n')));
  expect(rows.filter((row) => !docs.has(row))).toEqual([]);
});

it('three acceptors show two commands in a forgotten slot, which two acceptors hide', {
  timeout: 120_000,
}, async () => {
  const lines = 'Forgotten <- NeverForgotten Acceptor = {a1, a2, a3} Quorum = {{a1, a2}, {a1, a3}, {a2, a3}}';
  const config = { ...changed('Mistakes', lines), invariants: ['Agreement'], properties: [] };
  const modules = await modulesOf('Mistakes');
  const { engine } = compileModel({ modules, root: 'Mistakes', config, constantsSymmetry: true });
  const { ending } = await exploreEngine(engine);
  expect(ending).toMatchObject({ type: 'invariant', name: 'Agreement', path: { length: 15 } });
});

it('where both families of quorums are the same, FlexibleVoting has as many states and steps as Voting', async () => {
  const Quorum = '{{a1, a2}, {a1, a3}, {a2, a3}}';
  const lines = `Acceptor = {a1, a2, a3} Quorum1 = ${Quorum} Quorum2 = ${Quorum} Ballot = {0, 1, 2}`;
  const config = changed('MCFlexibleVoting', lines);
  const modules = await modulesOf('MCFlexibleVoting');
  const { engine } = compileModel({ modules, root: 'MCFlexibleVoting', config });
  const { models } = JSON.parse(read('specs/models.json')) as { readonly models: readonly object[] };
  const { ending, distinct, generated, depth } = await exploreEngine(engine);
  expect(ending.type).toBe('complete');
  expect(models).toContainEqual(expect.objectContaining({ name: 'MCVoting', distinct, generated, depth }));
});

describe.each(Object.entries(mistakes))('mistakes in %s', (module, list) => {
  // That nothing is chosen is no property that should hold, but tells of a mistake that is safe and useless.
  const more = module === 'PaxosMadeSimple' ? ['NothingChosen'] : [];

  it.each(list.map((each) => [each.mistake, each] as const))(
    '%s',
    { timeout: 120_000 },
    async (_, { cfg, fails, first = false, may = more }) => {
      const config = changed(module, cfg, may);
      const found = first ? firstFailing(module, config, Object.keys(fails)) : failing(module, config);
      expect(await found).toEqual(fails);
    },
  );
});
