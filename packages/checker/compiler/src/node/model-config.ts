import { basename } from 'node:path';
import { type Config, InputError, parseConfig } from '@synod/tla';
import { assignConstant, configText, rejectOptions } from '@synod/tla/internal';
import { whyUnused } from '../checklist/ignored-input.js';
import { link } from '../resolve/link.js';
import type { Modules } from '../resolve/load-modules.js';
import type { ConstantOption } from '../specification-options.js';

interface ConfigScope extends ConstantOption {
  readonly modules: Modules;
  readonly root: string;
}

/** Parses a cfg file, and applies the option `constant` to it and to its text. */
export function modelConfig(
  original: string,
  file: string,
  { modules, root, constant }: ConfigScope,
): { readonly cfgText: string; readonly config: Config } {
  let config = parseConfig(original, file);
  let cfgText = original;
  const header = file.endsWith('.tla') ? `---- CONFIG ${basename(file, '.tla')} ---- ` : '';
  for (const assignment of new Set(constant)) {
    try {
      const { name, text } = assignConstant(configText(cfgText, file), assignment);
      if (Object.hasOwn(config.overridden ?? {}, name)) rejectOptions(`${name} is given twice`);
      cfgText = header + text;
      config = { ...parseConfig(cfgText, file), overridden: { ...config.overridden, [name]: assignment } };
    } catch (cause) {
      if (!(cause instanceof InputError)) throw cause;
      rejectOptions(`--constant ${assignment}: ${cause.message}`);
    }
  }
  for (const [name, assignment] of Object.entries(config.overridden ?? {})) {
    const cause = whyUnused(name, link(modules, root, config).scope, config);
    if (cause !== undefined) rejectOptions(`--constant ${assignment}: ${cause}`);
  }
  return { cfgText, config };
}
