// `pnpm api` writes a report of each public entry point's declarations to its package's `api/` directory, so that a change to the
// API is visible in code review. It also updates the fields of the root package.json that are derived from the packages.
// With --check it writes nothing, and exits with 1 if a report is out of date.
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import {
  CompilerState,
  Extractor,
  ExtractorConfig,
  ExtractorLogLevel,
  ExtractorMessageCategory,
} from '@microsoft/api-extractor';
import { entryPoints, publishedPackages, rootManifest } from './packages.mjs';

const root = resolve(import.meta.dirname, '../../..');
const internalPackages = publishedPackages(root).flatMap(({ manifest }) =>
  '.' in manifest.exports ? [] : [manifest.name],
);
/** Their reports would mostly repeat that of `synod/conformance`. */
const subsets = /^synod\/conformance\/(?:browser|text)$/;
let cachedCompilerState;

process.exitCode = process.argv.includes('--check') ? check() : write();

function write() {
  const file = join(root, 'package.json');
  const manifest = { ...JSON.parse(readFileSync(file, 'utf8')), ...rootManifest(root) };
  writeFileSync(file, `${JSON.stringify(manifest, undefined, 2)}\n`);
  for (const report of staleReports()) rmSync(join(root, report));
  return printErrors(reports().flatMap((entry) => writeReport(entry, join(root, entry.dir, 'api'))));
}

function check() {
  const dir = mkdtempSync(join(tmpdir(), 'synod-api-'));
  try {
    const problems = reports().flatMap((entry) => [
      ...writeReport(entry, dir),
      ...describeDifference(join(entry.dir, 'api', `${entry.report}.api.md`), dir),
    ]);
    const stale = staleReports().map(
      (file) => `${file} does not belong to any public entry point; run "npm run api" to delete it`,
    );
    return printErrors([...problems, ...stale]);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}

function printErrors(messages) {
  for (const message of messages) console.error(`synod: ${message}`);
  return messages.length === 0 ? 0 : 1;
}

/** Describes the first line in which a committed report differs from the new one. */
function describeDifference(file, dir) {
  const committed = lines(join(root, file));
  const generated = lines(join(dir, basename(file)));
  const mismatch = generated.findIndex((line, index) => line !== committed[index]);
  if (mismatch === -1 && generated.length === committed.length) return [];
  const line = mismatch === -1 ? generated.length : mismatch;
  const detail = `expected ${JSON.stringify(generated[line] ?? '')}, got ${JSON.stringify(committed[line] ?? '')}`;
  return [`${file} is out of date at line ${line + 1}: ${detail}; run "npm run api" to regenerate it`];
}

function lines(path) {
  return existsSync(path) ? readFileSync(path, 'utf8').split('\n') : [];
}

/** The public entry points with the names of their reports: the report for `synod/tla/node` is tla-node.api.md. */
function reports() {
  return entryPoints(root)
    .filter(({ name }) => !name.endsWith('/internal') && !subsets.test(name))
    .map(({ name, dir, types }) => ({
      dir,
      declarations: join(root, dir, types),
      report: name.split('/').slice(1).join('-') || name,
    }));
}

/** Parses the declarations of all entry points once. Parsing them for each report would take most of the time. */
function compilerState(config) {
  const additionalEntryPoints = reports().map(({ declarations }) => declarations);
  cachedCompilerState ??= CompilerState.create(config, { additionalEntryPoints });
  return cachedCompilerState;
}

/**
 * Writes the report of an entry point to a directory, and returns the problems in its declarations. Internal entry points
 * have no reports, so a type that comes from one is shown in full, by bundling its package.
 */
function writeReport(entry, outputDir, bundled = internalPackages) {
  const problems = extract(entry, outputDir, bundled);
  const text = readFileSync(join(outputDir, `${entry.report}.api.md`), 'utf8');
  const hidden = text.match(/(?<=['"])@synod\/[\w-]+(?=[\w/-]*\/internal['"])/g) ?? [];
  if (hidden.length === 0) return problems;
  if (hidden.every((name) => bundled.includes(name)))
    return [...problems, `${entry.report}.api.md does not show the internal types of ${hidden[0]}`];
  return writeReport(entry, outputDir, [...bundled, ...hidden]);
}

function extract(entry, outputDir, bundledPackages) {
  mkdirSync(outputDir, { recursive: true });
  const problems = [];
  const config = configuration(entry, outputDir, bundledPackages);
  Extractor.invoke(config, {
    localBuild: true,
    compilerState: compilerState(config),
    messageCallback(message) {
      message.handled = true;
      const isProblem = [ExtractorLogLevel.Warning, ExtractorLogLevel.Error].includes(message.logLevel);
      // With localBuild, API Extractor warns that it has written a report.
      if (isProblem && message.category !== ExtractorMessageCategory.Console)
        problems.push(message.formatMessageWithLocation(root));
    },
  });
  rmSync(join(outputDir, 'temporary'), { recursive: true, force: true });
  return problems;
}

function configuration({ dir, declarations, report }, outputDir, bundledPackages) {
  const projectDir = join(root, dir);
  const options = {
    target: 'ES2025',
    lib: ['ESNext'],
    module: 'NodeNext',
    moduleResolution: 'NodeNext',
    strict: true,
    types: ['node'],
    typeRoots: [join(root, 'node_modules/@types')],
    skipLibCheck: true,
  };
  return ExtractorConfig.prepare({
    packageJsonFullPath: join(projectDir, 'package.json'),
    configObject: {
      projectFolder: projectDir,
      mainEntryPointFilePath: declarations,
      newlineKind: 'lf',
      bundledPackages,
      // API Extractor bundles TypeScript 6, which may not support every option in tsconfig.base.json.
      compiler: { overrideTsconfig: { compilerOptions: options } },
      apiReport: {
        enabled: true,
        reportFileName: report,
        reportFolder: outputDir,
        reportTempFolder: join(outputDir, 'temporary'),
        // A change to an unexported type that an exported one uses is also an API change.
        includeForgottenExports: true,
      },
      docModel: { enabled: false },
      dtsRollup: { enabled: false },
      tsdocMetadata: { enabled: false },
      messages: {
        compilerMessageReporting: { default: { logLevel: ExtractorLogLevel.Error } },
        extractorMessageReporting: {
          default: { logLevel: ExtractorLogLevel.Warning },
          // Every export is public, so there are no release tags.
          'ae-missing-release-tag': { logLevel: ExtractorLogLevel.None },
          'ae-forgotten-export': { logLevel: ExtractorLogLevel.None },
          'ae-undocumented': { logLevel: ExtractorLogLevel.None },
        },
        tsdocMessageReporting: { default: { logLevel: ExtractorLogLevel.None } },
      },
    },
  });
}

/** The reports of entry points that no longer exist. */
function staleReports() {
  const expected = new Set(reports().map(({ dir, report }) => join(dir, 'api', `${report}.api.md`)));
  return publishedPackages(root)
    .flatMap(({ dir }) => reportsIn(dir).map((name) => join(dir, 'api', name)))
    .filter((file) => !expected.has(file));
}

function reportsIn(dir) {
  const api = join(root, dir, 'api');
  return existsSync(api) ? readdirSync(api) : [];
}
