package io.github.reactiveraft.release;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.LoaderClassPath;
import javassist.NotFoundException;
import javassist.bytecode.ClassFile;
import javassist.bytecode.ConstPool;

/** Finds what our classes use of other libraries but a class path lacks, also in code that no test reaches. */
final class Links {

    /** With the JDK, but without the class path of this test. */
    private final ClassPool classes = new ClassPool(false);

    private final Set<String> missing = new TreeSet<>();

    private Links() {}

    /** Returns each missing class, method and field of these packages, after the class that uses it. */
    static Set<String> missing(List<Path> jars, String packages) throws IOException, NotFoundException {
        Links links = new Links();
        links.classes.appendClassPath(new LoaderClassPath(ClassLoader.getPlatformClassLoader()));
        for (Path jar : jars) {
            links.classes.appendClassPath(jar.toString());
        }
        for (Path jar : jars) {
            if (jar.getFileName().toString().startsWith("raft-")) {
                links.checkJar(jar, packages);
            }
        }
        return links.missing;
    }

    private void checkJar(Path jar, String packages) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            for (JarEntry entry : Collections.list(file.entries())) {
                if (entry.getName().endsWith(".class")) {
                    ClassFile user = new ClassFile(new DataInputStream(file.getInputStream(entry)));
                    for (int index = 1; index < user.getConstPool().getSize(); index++) {
                        checkConstant(user.getConstPool(), index, packages);
                    }
                }
            }
        }
    }

    private void checkConstant(ConstPool pool, int index, String packages) {
        int tag = pool.getTag(index);
        boolean isMember = tag == ConstPool.CONST_Fieldref
                || tag == ConstPool.CONST_Methodref
                || tag == ConstPool.CONST_InterfaceMethodref;
        if (!isMember && tag != ConstPool.CONST_Class) {
            return;
        }
        String owner = pool.getClassInfo(isMember ? pool.getMemberClass(index) : index);
        if (!owner.matches("(" + packages + ")\\..*")) {
            return;
        }
        try {
            CtClass type = classes.get(owner);
            if (isMember) {
                int member = pool.getMemberNameAndType(index);
                String name = pool.getUtf8Info(pool.getNameAndTypeName(member));
                String descriptor = pool.getUtf8Info(pool.getNameAndTypeDescriptor(member));
                if (tag == ConstPool.CONST_Fieldref) {
                    type.getField(name, descriptor);
                } else if (name.equals("<init>")) {
                    type.getConstructor(descriptor);
                } else {
                    type.getMethod(name, descriptor);
                }
            }
        } catch (NotFoundException absent) {
            missing.add(pool.getClassName() + ": " + absent.getMessage());
        }
    }
}
