// The models of a report often have the same modules, so the page has each text once, and they have its index.
import type { ModelSource, ReportContent } from './types.js';

type Content = ReportContent & { readonly texts?: readonly string[] };

function mapTexts(content: Content, convert: (text: string) => string): Content {
  const mapSource = (source: ModelSource): ModelSource => ({
    ...source,
    files: Object.fromEntries(Object.entries(source.files).map(([name, text]) => [name, convert(text)])),
  });
  const models = content.models?.map((model) => model && { ...model, source: mapSource(model.source) });
  return models === undefined ? content : { ...content, models };
}

export function sharingTexts(content: ReportContent): Content {
  const indexes = new Map<string, number>();
  const shared = mapTexts(content, (text) =>
    String(indexes.set(text, indexes.get(text) ?? indexes.size).get(text)),
  );
  return indexes.size === 0 ? shared : { ...shared, texts: [...indexes.keys()] };
}

export function withSharedTexts(content: Content): ReportContent {
  return mapTexts(content, (index) => content.texts?.[Number(index)] ?? '');
}
