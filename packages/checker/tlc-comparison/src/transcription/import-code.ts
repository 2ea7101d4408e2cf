import { type LoadHookSync, type ResolveHookSync, registerHooks } from 'node:module';
import * as spec from '@synod/spec';
import * as tla from '@synod/tla';

type Exports = Readonly<Record<string, unknown>>;

const scheme = 'synod-library:';

/**
 * Imports a user's file, and gives it the running copy of Synod. Any other copy has its own `TlaSet` and `TlaFunction`,
 * whose instances the comparison would not recognise, and a project need not have Synod installed.
 *
 * @param others the entry points to supply besides `synod/spec` and `synod/tla`
 */
export async function importCode(
  url: string,
  others: Readonly<Record<string, Exports>> = {},
): Promise<Exports> {
  const library = new Map(Object.entries<Exports>({ 'synod/spec': spec, 'synod/tla': tla, ...others }));
  // The bundled command line has no module with these exports, so a generated one reads them from here.
  Reflect.set(globalThis, Symbol.for(scheme), library);
  const resolve: ResolveHookSync = (specifier, context, next) =>
    library.has(specifier)
      ? { url: scheme + specifier, shortCircuit: true }
      : resolveSource(specifier, context, next);
  const load: LoadHookSync = (address, context, next) => {
    if (!address.startsWith(scheme)) return next(address, context);
    const name = address.slice(scheme.length);
    const names = Object.keys(library.get(name) ?? {}).join();
    const source = `export const { ${names} } = globalThis[Symbol.for('${scheme}')].get('${name}');`;
    return { format: 'module', source, shortCircuit: true };
  };
  const hooks = registerHooks({ resolve, load });
  try {
    return (await import(url)) as Exports;
  } finally {
    hooks.deregister();
  }
}

/** Reads TypeScript as vitest does: as an ES module whatever package.json says, in which `./a.js` may mean `./a.ts`. */
const resolveSource: ResolveHookSync = (specifier, context, next) => {
  try {
    return asModule(next(specifier, context));
  } catch (error) {
    if (!/^\..*(?<!\.m?ts)$/.test(specifier)) throw error;
    return asModule(next(specifier.replace(/(?:\.(m?)js)?$/, '.$1ts'), context));
  }
};

function asModule(found: ReturnType<ResolveHookSync>): ReturnType<ResolveHookSync> {
  return found.url.endsWith('.ts') ? { ...found, format: 'module-typescript' } : found;
}
