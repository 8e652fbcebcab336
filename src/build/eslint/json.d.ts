// Source text access in JSON, which TypeScript's libraries lack.
interface JSON {
  parse(text: string, reviver: (key: string, value: any, context: { source: string }) => unknown): any;
  rawJSON(text: string): object;
}
