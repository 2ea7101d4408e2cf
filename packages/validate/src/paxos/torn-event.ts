// Reads what is left of a line that a crash tore.

import { canonicalText, nameText, readBallot } from '@synod/models/internal';
import type { Json } from '@synod/tla';
import { tryParse } from '@synod/trace-validation/internal';
import { type Action, type LineFields, signatures } from './lines.js';
import { reportParameters } from './promise-report.js';

/** An absent field stands for any value. */
export type LinePattern = Partial<LineFields> & { readonly action: Action };

/** Returns a test of whether a line that starts with this text could match a pattern. */
export function tornEventTest(text: string, hasSlots: boolean): (pattern: LinePattern) => boolean {
  const { action, params } = completeFields(text);
  const actionStart = /^\{\s*"action"\s*:\s*"(\w*)/.exec(text)?.[1] ?? '';
  return (pattern) => {
    if (action === undefined ? !pattern.action.startsWith(actionStart) : action !== pattern.action)
      return false;
    const names = [...signatures[pattern.action], 'group' as const].filter(
      (name) => hasSlots || name !== 'slot',
    );
    return Object.entries(params ?? {}).every(([key, json]) => {
      const name = names.find((other, position) => key === other || key === String(position));
      if (name === undefined) return reportParameters[pattern.action]?.includes(key) === true;
      if (name === 'acceptors' || pattern[name] === undefined) return true;
      if (name === 'ballot') return readBallot(json)?.key === pattern.ballot?.key;
      return (name === 'value' ? canonicalText(json) : nameText(json)) === pattern[name];
    });
  };
}

/** Only a comma shows that a field or a parameter is complete: `1` may be the start of `12`. */
function completeFields(text: string): { readonly action?: Json; readonly params?: Record<string, Json> } {
  for (let end = text.lastIndexOf(','); end > 0; end = text.lastIndexOf(',', end - 1))
    for (const closing of ['}', '}}', ']}']) {
      const json = tryParse(text.slice(0, end) + closing);
      if (json !== undefined) return json as object;
    }
  return {};
}
