// Enforces the dependency rules of ARCHITECTURE.md. A file pattern that matches nothing throws, so moving files
// cannot silently disable a rule.
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import ts from 'typescript6';
import { describe, expect, it } from 'vitest';
import { packageDir, packageDirs } from '../packages.mjs';
import { repositoryFiles } from './repository-files.js';
import { root } from './run.js';

const read = (file: string): string => readFileSync(join(root, file), 'utf8');

/** For each package, the workspace packages that its shipped code may import. */
const allowedDependencies: Record<string, string> = {
  'packages/shared/checklist': '',
  'packages/shared/options': '',
  'packages/shared/signals': '',
  'packages/shared/testing': '',
  'packages/shared/text': '',
  'packages/shared/recorder': 'options',
  'packages/checker/tla': 'options text',
  'packages/checker/spec': 'tla',
  'packages/checker/compiler': 'checklist tla spec tlc',
  'packages/checker/liveness': 'tla spec',
  'packages/checker/explorer': 'checklist options tla spec compiler liveness state-space',
  'packages/checker/prover': 'checklist options tla compiler explorer',
  'packages/checker/state-space': 'checklist tla spec compiler',
  'packages/checker/formula-comparison': 'tla spec compiler',
  'packages/checker/tlc-comparison': 'checklist tla spec compiler state-space explorer formula-comparison',
  'packages/checker/trace-validation': 'checklist tla spec compiler state-space',
  'packages/checker/model-testing': 'checklist tla spec compiler state-space trace-validation',
  'packages/checker/conformance':
    'checklist tla spec compiler state-space tlc-comparison trace-validation model-testing',
  'packages/checker/linearizable': 'checklist options text',
  'packages/checker/tlc': 'signals tla',
  'packages/consensus': 'tla spec',
  'packages/voting': 'tla spec consensus',
  'packages/paxos': 'tla spec voting',
  'packages/multipaxos': 'tla spec voting',
  'packages/models': 'tla spec compiler liveness conformance consensus voting paxos multipaxos',
  'packages/quotes': 'tla compiler',
  'packages/transcribe': 'tla compiler',
  'packages/monitors': 'checklist tla state-space trace-validation multipaxos models',
  'packages/validate': 'checklist tla tlc compiler state-space trace-validation models monitors',
  'packages/schedules':
    'checklist tla spec state-space trace-validation model-testing models monitors validate',
  'packages/main': 'conformance explorer linearizable prover recorder schedules spec validate',
  'packages/course': 'tla compiler explorer prover conformance validate',
  'packages/cluster/roles': '',
  'packages/cluster/replica': 'roles',
  'packages/cluster/simulator': 'options text roles replica',
  'packages/cluster/runtime': 'options text recorder roles',
  'packages/cluster/log': 'recorder roles replica runtime',
  'packages/cluster/services': 'runtime log',
};

/**
 * For each group of packages, the groups that it may import. The TLA+ transcriptions, `models`, `monitors`,
 * `validate`, `schedules` and `course` are directly under `packages`.
 */
const allowedGroups: Record<string, RegExp> = {
  'packages/shared': /^packages\/shared$/,
  'packages/checker': /^packages\/(?:checker|shared)$/,
  'packages/cluster': /^packages\/(?:cluster|shared)$/,
  packages: /^packages(?:\/checker|\/shared)?$/,
  'tools/selfcheck': /^packages|^tools(?:\/selfcheck)?$/,
  tools: /^packages|^tools$/,
  'tools/dev': /^packages/,
};

const manifests = new Map(packageDirs(root).map((dir) => [dir, JSON.parse(read(`${dir}/package.json`))]));
const dirs = [...manifests.keys()];
const ownerOf = (file: string) => dirs.find((dir) => file.startsWith(`${dir}/`));

const dependenciesOf = (dir: string): string[] =>
  Object.keys(manifests.get(dir).dependencies ?? {})
    .filter((name) => name.startsWith('@synod/'))
    .map((name) => packageDir(root, basename(name)));

interface Import {
  readonly file: string;
  readonly specifier: string;
  /** The imported source file for a relative import, otherwise the directory of the package followed by a slash. */
  readonly target: string;
  readonly kind: 'static' | 'dynamic' | 'type';
}

// Vitest wraps the module in a proxy, which is too slow to access for every AST node.
const {
  forEachChild,
  isCallExpression,
  isExportDeclaration,
  isImportDeclaration,
  isImportTypeNode,
  SyntaxKind,
} = ts;

/** The imports of workspace code in a file. */
function importsOf(file: string): Import[] {
  const imports: Import[] = [];
  const add = (node: ts.Node | undefined, kind: Import['kind']): void => {
    if (node === undefined || !ts.isStringLiteralLike(node)) return;
    const specifier = node.text;
    const name = /^@synod\/([^/]+)/.exec(specifier)?.[1];
    const target = name
      ? `${dirs.find((dir) => basename(dir) === name)}/`
      : join(dirname(file), specifier.replace(/\.js$/, '.ts'));
    if (name || specifier.startsWith('.')) imports.push({ file, specifier, target, kind });
  };
  const visit = (node: ts.Node): void => {
    if (isImportDeclaration(node))
      add(node.moduleSpecifier, node.importClause?.phaseModifier === undefined ? 'static' : 'type');
    else if (isExportDeclaration(node)) add(node.moduleSpecifier, node.isTypeOnly ? 'type' : 'static');
    else if (isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument))
      add(node.argument.literal, 'type');
    else if (isCallExpression(node) && node.expression.kind === SyntaxKind.ImportKeyword)
      add(node.arguments[0], 'dynamic');
    forEachChild(node, visit);
  };
  // Parsing every file whole takes seconds, so stop after the statement of the last possible import.
  const text = read(file);
  const last = [...text.matchAll(/\b(?:from|import)\s*[('"][^;]*;?/g)].at(-1);
  const head = last === undefined ? '' : text.slice(0, last.index + last[0].length);
  visit(ts.createSourceFile(file, head, ts.ScriptTarget.Latest));
  return imports;
}

const imports = new Map(repositoryFiles(/^(?:packages|tools)\/.*\.tsx?$/).map((f) => [f, importsOf(f)]));

const sourcesIn = (dir: string) => repositoryFiles(new RegExp(`^${dir}/.*(?<!\\.test)\\.tsx?$`));
const importsIn = (files: readonly string[]) => files.flatMap((file) => imports.get(file) ?? []);
const listed = (imports: readonly Import[]) => imports.map(({ file, specifier }) => `${file}: ${specifier}`);

describe('packages', () => {
  it('are all in the table of allowed dependencies, or are known tools', () => {
    const tools = ['trace', 'page', 'selfcheck/commands', 'selfcheck/mutants', 'selfcheck/trials'];
    const expected = [...tools, 'dev/bench', 'dev/setup'].map((name) => `tools/${name}`);
    expect(dirs).toEqual([...Object.keys(allowedDependencies), ...expected].toSorted());
  });

  it.each(Object.entries(allowedDependencies))('%s depends only on: %s', (dir, allowed) => {
    const names = dependenciesOf(dir).map((dependency) => basename(dependency));
    expect(names.filter((name) => !allowed.split(' ').includes(name))).toEqual([]);
  });

  it.each(dirs)('%s depends only on the groups below it', (dir) => {
    const groups = dependenciesOf(dir).map((dependency) => dirname(dependency));
    const isAllowed = (group: string) => allowedGroups[dirname(dir)]?.test(group);
    expect(groups.filter((group) => !isAllowed(group))).toEqual([]);
  });

  it.each(dirs.filter((dir) => dir !== 'tools/dev/setup'))(
    '%s imports only the entry points of its declared dependencies',
    (dir) => {
      const dependencies = dependenciesOf(dir);
      const isAllowed = ({ specifier, target }: Import): boolean => {
        if (specifier.startsWith('.')) return target.startsWith(`${dir}/src/`);
        const owner = ownerOf(target) ?? '';
        const entryPoint = specifier.replace(/^@synod\/[^/]+/, '.');
        return dependencies.includes(owner) && entryPoint in manifests.get(owner).exports;
      };
      const imports = importsIn(sourcesIn(`${dir}/src`));
      expect(listed(imports.filter((one) => !isAllowed(one)))).toEqual([]);
    },
  );

  it('do not import tools, not even in tests', () => {
    const imports = importsIn(repositoryFiles(/^packages\/.*\.tsx?$/));
    expect(listed(imports.filter(({ target }) => target.startsWith('tools/')))).toEqual([]);
  });

  it('are private if and only if they are test support, self-checks or under tools/dev', () => {
    const privateFolders = dirs.filter((dir) => manifests.get(dir).private === true);
    expect(privateFolders).toEqual([
      'packages/shared/testing',
      ...dirs.filter((dir) => /^tools\/(?:dev|selfcheck)\//.test(dir)),
    ]);
    const shipped = dirs.filter((dir) => !privateFolders.includes(dir));
    expect(shipped.flatMap(dependenciesOf).filter((dir) => privateFolders.includes(dir))).toEqual([]);
  });

  it('each have a README', () => {
    expect(dirs.filter((dir) => !existsSync(join(root, dir, 'README.md')))).toEqual([]);
  });

  it.each(['tla', 'spec', 'consensus', 'voting', 'paxos', 'multipaxos', 'roles', 'replica'])(
    '%s is pure: it uses no Node API, clock, timer or random source',
    (name) => {
      const impure = /from 'node:|\bDate\b|performance\.now|Math\.random|setTimeout|\bprocess\.\w/;
      const files = sourcesIn(`${packageDir(root, name)}/src`).filter(
        (file) => !file.startsWith('packages/checker/tla/src/node/'),
      );
      expect(files.filter((file) => impure.test(read(file)))).toEqual([]);
    },
  );
});

describe.each<[string, Record<string, string>]>([
  [
    'tools/trace',
    {
      terminal: '',
      loader: '',
      usage: 'terminal command-table.ts program.ts',
      checker: 'terminal loader command-table.ts supervise.ts run-in-thread.ts',
      paxos: 'terminal checker',
      cluster: 'terminal checker',
    },
  ],
  [
    'packages/cluster/services',
    {
      util: '',
      protocol: '',
      state: 'util protocol',
      client: 'util protocol',
      server: 'util protocol state',
      store: 'util protocol state client server',
      etcd: 'util protocol state client server store',
    },
  ],
])('the source directories of %s', (dir, layers) => {
  const layerOf = (file: string) => new RegExp(`^${dir}/src/([^/]+)/`).exec(file)?.[1];

  it('are all listed', () => {
    const usedLayers = new Set(sourcesIn(`${dir}/src`).flatMap((file) => layerOf(file) ?? []));
    expect([...usedLayers].toSorted()).toEqual(Object.keys(layers).toSorted());
  });

  it.each(Object.entries(layers))('%s imports only: %s', (layer, allowed) => {
    const violations = importsIn(sourcesIn(`${dir}/src/${layer}`)).filter(({ target }) => {
      if (!target.startsWith(`${dir}/src/`)) return false;
      const imported = layerOf(target) ?? basename(target);
      return imported !== layer && !allowed.split(' ').includes(imported);
    });
    expect(listed(violations)).toEqual([]);
  });
});

describe('verdicts', () => {
  const sources = repositoryFiles(/^(?:packages|tools)\/(?!dev\/).*\/src\/.*(?<!\.test)\.tsx?$/);
  const filesWith = (pattern: RegExp) => sources.filter((file) => pattern.test(read(file)));

  it.each([
    ...'coverage drive prove history learn live certificate simulate transcribe'
      .split(' ')
      .map((name) => `${name}/command`),
    'paxos/check/command',
    'check/task',
  ])('the exit code of %s follows from a conclusion', (name) => {
    const [command = ''] = repositoryFiles(
      new RegExp(`^tools/(?:trace|selfcheck/commands)/src/(?:\\w+/)?${name}\\.ts$`),
    );
    expect(read(command)).toMatch(/defineCheckingCommand\(|(?:exitCodeOf|finishCheck)\(\s*await/);
  });

  it('only the checklist creates a conclusion', () => {
    expect(filesWith(/as (?:unknown as )?Conclusion\b/)).toEqual([
      'packages/shared/checklist/src/checklist.ts',
    ]);
  });

  it('only the successor function and the tuned search apply constraints', () => {
    expect(filesWith(/[cC]onstraints\]?\)?(?:\.(?:every|some|find)\(|\s*if \(!holds)/)).toEqual([
      'packages/checker/compiler/src/search/insert.ts',
      'packages/checker/compiler/src/search/successors.ts',
    ]);
  });

  it('only the loader finds modules on disk', () => {
    const callers = filesWith(/(?<!function )\bfindModules\(/);
    expect(callers.filter((file) => !file.startsWith('packages/checker/compiler/src/node/'))).toEqual([]);
  });
});
