<!-- Draws a Mermaid diagram in the reader's browser, and again when the reader switches between light and dark. -->
<script setup>
import { useData } from 'vitepress'
import { computed, onMounted, ref, useId, watch } from 'vue'

const props = defineProps({ source: String })
const { isDark } = useData()
const id = useId()
const svg = ref('')
const naturalWidth = computed(() => svg.value.match(/viewBox="\S+ \S+ (\S+)/)?.[1] ?? 0)

async function draw() {
  const { default: mermaid } = await import('mermaid')
  const theme = isDark.value ? 'dark' : 'neutral'
  mermaid.initialize({ startOnLoad: false, theme, flowchart: { wrappingWidth: 320 } })
  const name = `diagram-${id}-${isDark.value ? 'dark' : 'light'}`
  svg.value = (await mermaid.render(name, decodeURIComponent(props.source))).svg
}

onMounted(() => watch(isDark, draw, { immediate: true }))
</script>

<template>
  <div class="diagram" :style="{ '--natural-width': `${naturalWidth}px` }" v-html="svg"></div>
</template>

<style>
/* A wide diagram scrolls sideways instead of shrinking until nobody can read it. */
.diagram {
  margin: 16px 0;
  overflow-x: auto;
}

.diagram svg {
  min-width: calc(0.65 * var(--natural-width));
}

.diagram p {
  margin: 0;
  line-height: 1.5;
}
</style>
