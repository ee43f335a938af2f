/** Put the chosen file's text into the text area of its form, and propose the file's name as the name. */
export async function loadFile({ files, form }: HTMLInputElement): Promise<void> {
  const [file, area] = [files?.[0], form?.querySelector("textarea")];
  if (!file || !area) return;
  area.value = await file.text();
  const name = form?.querySelector<HTMLInputElement>("[name='path:name']");
  if (name?.value === "") name.value = file.name.replace(/\.policy\.hcl$|\.\w+$/, "").replace(/[^\w-]+/g, "-");
}
