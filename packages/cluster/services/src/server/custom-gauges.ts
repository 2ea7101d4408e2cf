import { Gauge, type Registry } from '@prometheus-io/client';
import type { NodeLog } from '@synod/runtime';
import { formatValue } from '@synod/runtime/internal';

const defaultHelp = 'Custom gauge reported by the state machine.';

/** The public option `gauges` is only a function, so the help texts of the store's own gauges are kept beside it. */
const helpTexts = new WeakMap<object, { readonly [metric: string]: string }>();

export function withHelp<Read extends object>(read: Read, help: { readonly [metric: string]: string }): Read {
  helpTexts.set(read, help);
  return read;
}

/**
 * Returns a function that refreshes the application's gauges. One that fails is left out, because the member's own
 * metrics matter most when its application is broken. A failure is logged when it begins, not at every scrape.
 */
export function customGauges(registry: Registry, read?: () => object, log?: NodeLog): () => void {
  const registered = new Map<string, Gauge>();
  let failing = new Set<string>();
  const remove = (name: string): void => {
    if (registered.delete(name)) registry.removeSingleMetric(name);
  };
  const set = (name: string, value: unknown): void => {
    if (typeof value !== 'number' && typeof value !== 'bigint')
      throw new TypeError(`expected a number, got ${formatValue(value)}`);
    const help = (read && helpTexts.get(read)?.[name]) ?? defaultHelp;
    const gauge = registered.get(name) ?? new Gauge({ name, help, registers: [registry] });
    registered.set(name, gauge);
    gauge.set(Number(value));
  };
  return () => {
    const failures = new Map<string, unknown>();
    try {
      const values = read?.() ?? {};
      if (values instanceof Promise) {
        values.catch(() => {});
        throw new TypeError('"gauges" must be synchronous');
      }
      for (const key of values instanceof Map ? values.keys() : Object.keys(values)) {
        // Prometheus restricts the characters in metric names.
        const name = `synod_state_${String(key).replaceAll(/\W/g, '_')}`;
        try {
          set(name, values instanceof Map ? values.get(key) : Reflect.get(values, String(key)));
        } catch (error) {
          failures.set(name, error);
          remove(name);
        }
      }
    } catch (error) {
      failures.set('all custom gauges', error);
      for (const name of registered.keys()) remove(name);
    }
    for (const [gauge, error] of failures) {
      const message = `The metrics omit ${gauge}: ${error instanceof Error ? error.message : formatValue(error)}`;
      if (!failing.has(gauge)) log?.({ level: 'warn', event: 'gauge-failed', fields: { gauge }, message });
    }
    failing = new Set(failures.keys());
  };
}
