// Recognizes files that are in the wrong place on a command line, or whose names are incomplete.
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { closestMatch } from '@synod/tla/internal';
import type { Command } from 'commander';
import { isCodeFile } from '../terminal/arguments.js';
import { isPattern } from '../terminal/patterns.js';
import { shellQuote } from '../terminal/shell-quote.js';

/** The commands that take only bundled models, with the options by which `check` does the same for any module. */
const bundledOnly: ReadonlyMap<string, string> = new Map([
  ['conform', ''],
  ['live', ''],
  ['simulate', ' --simulate'],
  ['show', ' --html report.html'],
]);

const isModule = (path: string): boolean => /\.tla$/i.test(path);
const isCfg = (path: string): boolean => path.endsWith('.cfg');
const isTrace = (path: string): boolean => /\.(?:ndjson|jsonl?|log)$/.test(path);

/** The command to run instead, if this one does not take a user's files. */
export function commandForFile(command: Command): string | undefined {
  const options = bundledOnly.get(command.name());
  if (options === undefined || command.args.some(isCodeFile)) return undefined;
  const module = command.args
    .map((path) => (isModule(path) ? path : withExtension(path, '.tla')))
    .find((path) => path !== undefined);
  const trace = command.args.find(isTrace);
  const code = command.name() === 'conform' ? 'TypeScript files and ' : '';
  const intro = `"synod ${command.name()}" is for ${code}the bundled models; for your own, run`;
  if (trace !== undefined) return `${intro} ${validation(trace, module)}`;
  return module && `${intro} "synod check ${shellQuote(module)}${options}"`;
}

/** For a --model that names the user's module instead of a bundled model. */
export function ownModelRemedy(command: Command): string | undefined {
  const { spec, model } = command.opts<{ spec?: string; model?: string }>();
  if (spec !== undefined || command.options.every(({ long }) => long !== '--spec')) return undefined;
  if (model !== undefined && isCfg(model))
    return `give the module as --spec FILE.tla, and the cfg file as --cfg ${shellQuote(model)}`;
  if (model === undefined || !existsSync(`${model}.tla`)) return undefined;
  return `give the module as --spec ${shellQuote(`${model}.tla`)}`;
}

/** `check`, `explore` and `validate` expand patterns themselves. */
const takesFiles: ReadonlySet<string> = new Set(['coverage', 'history', 'translate', 'page', 'prove']);

/** cmd and PowerShell pass a pattern on as it is, and so does a POSIX shell if nothing matches. */
export function patternRemedy(command: Command): string | undefined {
  if (!takesFiles.has(command.name())) return undefined;
  const { merge = [] } = command.opts<{ merge?: readonly string[] }>();
  const pattern = [...command.args, ...merge].find(isPattern);
  if (pattern === undefined) return undefined;
  const acceptsDirectory = command.name() === 'coverage' && !merge.includes(pattern);
  const files = command.registeredArguments.some(({ variadic }) => variadic) ? 'each file' : 'one file';
  return `the shell did not expand the pattern ${pattern}: name ${acceptsDirectory ? 'the directory, or ' : ''}${files}`;
}

export function fileRemedy(command: Command): string | undefined {
  const { spec, cfg, model } = command.opts<{ spec?: string; cfg?: string; model?: string }>();
  const { args } = command;
  // These take any mix of directories, modules and cfg files.
  if (command.name() === 'check' || command.name() === 'explore') {
    if (cfg !== undefined && isModule(cfg) && args.some(isCfg)) return `swap ${args.find(isCfg)} and ${cfg}`;
    const missing = args.find((path) => !existsSync(path));
    if (spec === undefined && !args.some(isTrace))
      return pathRemedy(missing, '.tla') ?? pathRemedy(cfg, '.cfg');
    if (command.name() === 'check' && args.some(isModule) && missing === undefined) return undefined;
  }
  const takesModule = /^(?:explore|prove|translate|transcribe)$/.test(command.name());
  if (!takesModule && command.options.every(({ long }) => long !== '--spec')) return undefined;
  const module = args.find(isModule);
  const strayCfg = [model ?? '', ...args].find(isCfg);
  const trace = args.find(isTrace);
  if (cfg !== undefined && isModule(cfg) && strayCfg !== undefined) return `swap ${strayCfg} and ${cfg}`;
  if (spec !== undefined && isTrace(spec) && module !== undefined) return `swap ${module} and ${spec}`;
  const strayModule = [model ?? '', ...args].find(isModule);
  if (!takesModule && spec === undefined && strayModule !== undefined)
    return `give the module as --spec ${shellQuote(strayModule)}`;
  // The arguments of `drive` are those of the user's program.
  if (
    strayCfg !== undefined &&
    (module ?? spec) !== undefined &&
    !/^(?:drive|translate)$/.test(command.name())
  )
    return `give the cfg file as --cfg ${shellQuote(strayCfg)}`;
  if (takesModule && trace !== undefined) return `to check a trace, run ${validation(trace, module)}`;
  return (
    pathRemedy(takesModule ? args[0] : spec, '.tla') ??
    pathRemedy(cfg, '.cfg') ??
    (command.name() === 'drive' ? undefined : pathRemedy(trace, extname(trace ?? '')))
  );
}

function validation(trace: string, module: string = 'FILE.tla'): string {
  return `"synod check ${shellQuote(trace)} --spec ${shellQuote(module)}"`;
}

/** Suggests the files that a wrong path may stand for. */
function pathRemedy(path: string | undefined, extension: string): string | undefined {
  if (path === undefined) return undefined;
  const inside = filesIn(path, extension).slice(0, 5);
  if (inside.length > 0)
    return `name a file in that directory, such as ${inside.map((name) => join(path, name)).join(' or ')}`;
  if (!path.toLowerCase().endsWith(extension.toLowerCase())) {
    // A cfg file may have any name.
    if (extension === '.cfg' && existsSync(path) && !isModule(path)) return undefined;
    const completed = withExtension(path, extension);
    return completed && `did you mean ${completed}?`;
  }
  return existsSync(path) || path.includes('*') ? undefined : missingFileRemedy(path, extension);
}

function missingFileRemedy(path: string, extension: string): string | undefined {
  const [dir, name] = [dirname(path), basename(path)];
  const elsewhere = ['.', ...filesIn('.', ''), '..'].map((other) => join(other, name)).find(existsSync);
  const siblings = filesIn(dir, extension);
  const similar = closestMatch(name, siblings);
  const meant = similar === undefined ? elsewhere : join(dir, similar);
  if (meant !== undefined) return `did you mean ${meant}?`;
  const examples = siblings.slice(0, 3).map((sibling) => join(dir, sibling));
  return examples.length === 0 ? undefined : `name an existing file, such as ${examples.join(' or ')}`;
}

/** Undefined unless that file exists. */
function withExtension(path: string, extension: string): string | undefined {
  const file = path.replace(/\.\w*$/, '') + extension;
  return existsSync(file) ? file : undefined;
}

function filesIn(dir: string, extension: string): readonly string[] {
  try {
    return readdirSync(dir).filter((name) => name.endsWith(extension));
  } catch {
    return [];
  }
}
